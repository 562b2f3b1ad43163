/**
 * Readers for the bills of payment channels: WeChat Pay, Alipay, banks, and CSV files that a column map describes. The
 * ready maps are resources of this package. Unreadable input is refused with file, line and column, and so is a bill that
 * contradicts its own totals. One thread for each bill; uses {@code file} and {@code camt}.
 */
@Internal
package io.suanpan.input.bill;

import io.suanpan.engine.api.Internal;
