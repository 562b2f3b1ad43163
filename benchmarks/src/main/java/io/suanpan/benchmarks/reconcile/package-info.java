/**
 * Measures how many rows of a bill are reconciled per second. Writes an export and a bill that differ in known places,
 * and compares them as the {@code reconcile} command does. Runs on the calling thread; uses {@code backoffice.reconcile}.
 */
@Internal
package io.suanpan.benchmarks.reconcile;

import io.suanpan.engine.api.Internal;
