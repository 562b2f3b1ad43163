/**
 * Measures how long it takes to read one page of a statement, for accounts of different lengths. Reads directly from a
 * ledger, on the calling thread. Uses {@code measure} and the engine.
 */
@Internal
package io.suanpan.benchmarks.statement;

import io.suanpan.engine.api.Internal;
