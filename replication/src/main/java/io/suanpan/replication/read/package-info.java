/**
 * Reads that one member answers from its own state, without the cluster's log.
 * {@link io.suanpan.replication.read.LocalReads} is the way in: many threads ask, the service's thread reads between two
 * messages, and another thread delivers the answers. Neighbour: {@code engine}.
 */
@Internal
package io.suanpan.replication.read;

import io.suanpan.engine.api.Internal;
