/**
 * Series of runs, each in its own JVM, so that no run influences the next.
 */
@Internal
package io.suanpan.benchmarks.suite;

import io.suanpan.engine.api.Internal;
