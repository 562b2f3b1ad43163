/**
 * Cluster on this machine, for first steps, drills and benchmarks. Each member is a process of this program. The calling
 * thread starts them, waits and ends them; one thread per output passes on their messages.
 */
@Internal
package io.suanpan.node.local;

import io.suanpan.engine.api.Internal;
