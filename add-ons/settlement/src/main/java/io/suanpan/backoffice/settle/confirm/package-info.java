/**
 * Confirmations: make a merchant's unconfirmed money available when its source is reconciled and its date is due. No other code decides
 * that. Main thread and workers; the end-of-day run and settlement use it, and its state is in {@code stored}.
 */
@Internal
package io.suanpan.backoffice.settle.confirm;

import io.suanpan.engine.api.Internal;
