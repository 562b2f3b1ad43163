/**
 * Baseline for comparisons: the ledger that most people would write first, under the same load and the same checks.
 * Runs on the sending thread. Uses the engine's commands and nothing else of ours.
 */
@Internal
package io.suanpan.benchmarks.baseline;

import io.suanpan.engine.api.Internal;
