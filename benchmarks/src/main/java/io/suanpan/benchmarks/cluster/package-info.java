/**
 * Measurements of a cluster: a load on one that runs already, and the pauses of a failover and of a snapshot.
 * Members on this machine run in this process, or {@link io.suanpan.node.local.MemberProcesses} starts them in their own.
 */
@Internal
package io.suanpan.benchmarks.cluster;

import io.suanpan.engine.api.Internal;
