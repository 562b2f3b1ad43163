/**
 * Capacity planner: calculates machines from a wish and from the reports of runs, and names the basis of each figure.
 * Measures nothing itself. Runs on the calling thread; uses the reports, and the table sizes of the engine.
 */
@Internal
package io.suanpan.benchmarks.plan;

import io.suanpan.engine.api.Internal;
