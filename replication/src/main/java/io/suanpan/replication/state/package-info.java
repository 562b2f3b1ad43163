/**
 * State of the ledger in the cluster's snapshots. Each record of a snapshot file is one message, after a first message
 * that this package defines. Runs on the service's thread, which does nothing else meanwhile.
 */
@Internal
package io.suanpan.replication.state;

import io.suanpan.engine.api.Internal;
