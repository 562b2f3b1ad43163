/**
 * Answers: results of commands, and reads of accounts, transfers, statements and trial balances.
 *
 * <p>Owned by the ledger's thread. Allocates nothing after construction.
 */
@Internal
package io.suanpan.engine.ledger.answers;

import io.suanpan.engine.api.Internal;
