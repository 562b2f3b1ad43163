/**
 * Ring: many threads submit batches, and each command is numbered, journaled, applied and answered in one order. And the host of
 * a ledger, which a cluster's members and standbys use without the ring.
 *
 * <p>Owns the stage threads, and those that read the history. Knows the ledger and the log's interface, but no files or networks.
 */
@Internal(except = {"LedgerProgress", "OperatorLists", "ResultHandler", "Submission", "Submitter", "ThreadingMode"})
package io.suanpan.engine.ring;

import io.suanpan.engine.api.Internal;
