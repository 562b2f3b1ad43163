/**
 * Suite of all targets: each run in its own JVM, so that no run influences the next, and a table of the targets that
 * were met.
 */
@Internal
package io.suanpan.benchmarks.suite;

import io.suanpan.engine.api.Internal;
