/**
 * Measurements of a cluster: the loads of every run, sent through a client, and the silence after the leader is lost.
 * Members on this machine run in this process, or {@link io.suanpan.node.local.MemberProcesses} starts them in their own.
 */
@Internal
package io.suanpan.benchmarks.cluster;

import io.suanpan.engine.api.Internal;
