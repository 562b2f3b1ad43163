/**
 * Measurements: answers and their latency, the JVM and the machine during the run, and the capabilities of the machine
 * without the engine. Uses the load and the engine.
 */
@Internal
package io.suanpan.benchmarks.measure;

import io.suanpan.engine.api.Internal;
