/**
 * Connection between the clustered service and this node's journal. The service's thread puts applied commands into a
 * ring of fixed size; a thread of this package appends them. The cluster's log provides the durability, so no answer
 * waits for the journal; but the journal has no gap.
 */
@Internal
package io.suanpan.replication.feed;

import io.suanpan.engine.api.Internal;
