/**
 * State of the ledger in the cluster's snapshots. Each record of a snapshot file is one message, after a first message
 * that this package defines. The service's thread reads it; a thread of the snapshot appends it to Aeron's recording.
 */
@Internal
package io.suanpan.replication.state;

import io.suanpan.engine.api.Internal;
