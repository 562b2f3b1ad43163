/**
 * Subcommands {@code bench} and {@code plan}: read their options, start runs and print their results. The sub-packages
 * contain the planner, the micro-benchmarks and the load generator. Uses every module; no module uses it.
 */
@Internal
package io.suanpan.benchmarks;

import io.suanpan.engine.api.Internal;
