/**
 * Ledger: balances, holds and ids in primitive tables that one thread changes in one order.
 *
 * <p>Pure: no clock, randomness, I/O, logging, threads or locks. Time and sequence come with the commands. The same
 * commands under the same {@link io.suanpan.engine.ledger.LedgerContext} give the same results and the same digest on
 * every JDK and machine. Nothing here allocates after construction.
 */
@Internal
package io.suanpan.engine.ledger;

import io.suanpan.engine.api.Internal;
