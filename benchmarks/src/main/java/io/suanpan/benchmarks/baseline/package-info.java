/**
 * Baseline for comparisons: the ledger that most people would write first, under the same load and the same checks.
 * Runs on the sending thread. Its ledger uses only the engine's commands.
 */
@Internal
package io.suanpan.benchmarks.baseline;

import io.suanpan.engine.api.Internal;
