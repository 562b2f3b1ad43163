/**
 * Latency in turns: single orders at a fixed rate, on several lanes that take turns, and the causes of the slowest calls. A lane is one
 * way to one server. {@code run.TailRun} drives them, and {@code remote.TailLanes} starts their servers.
 */
@Internal
package io.suanpan.benchmarks.tail;

import io.suanpan.engine.api.Internal;
