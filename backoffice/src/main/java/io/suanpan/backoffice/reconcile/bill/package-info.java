/**
 * Readers for the bills of payment channels: WeChat Pay's trade bill, Alipay's business detail bill, and CSV files that
 * a column map describes. Strict: unreadable input is refused with file, line and column. Main thread; independent of
 * the rest of the program.
 */
@Internal
package io.suanpan.backoffice.reconcile.bill;

import io.suanpan.engine.api.Internal;
