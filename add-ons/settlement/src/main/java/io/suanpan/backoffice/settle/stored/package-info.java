/**
 * State of settlements in the ledger: ids, marks and notes, whose bytes never change. The thread of its caller; uses {@code plan}.
 */
@Internal
package io.suanpan.backoffice.settle.stored;

import io.suanpan.engine.api.Internal;
