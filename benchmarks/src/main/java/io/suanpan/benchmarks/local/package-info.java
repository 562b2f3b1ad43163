/**
 * Clusters on this machine that exist for one measurement, and the runs on them. Members run in this process, or
 * {@link io.suanpan.node.local.MemberProcesses} starts them in their own.
 */
@Internal
package io.suanpan.benchmarks.local;

import io.suanpan.engine.api.Internal;
