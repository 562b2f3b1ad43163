/**
 * Node without a vote, at another site than the cluster. It keeps a backup of the log and applies it to its own ledger.
 * One thread of this package follows the log on this machine's disk and owns the ledger; it publishes its progress for
 * all others.
 */
@Internal
package io.suanpan.replication.standby;

import io.suanpan.engine.api.Internal;
