/**
 * Ring: many threads submit batches, and each command is numbered, journaled, applied and answered in one order.
 *
 * <p>Owns the stage threads. Knows the ledger and the log's interface, but no files or networks.
 */
@Internal(except = {"LedgerProgress", "OperatorLists", "ResultHandler", "Submission", "Submitter", "ThreadingMode"})
package io.suanpan.engine.ring;

import io.suanpan.engine.api.Internal;
