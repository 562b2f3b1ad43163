/**
 * Comparisons in turns. Two sides are alive at once, and get the same load in short turns, so both meet the same speed of the machine.
 * One thread leads the turns. The load comes from {@code load} and {@code run}; {@code report} has the arithmetic.
 */
@Internal
package io.suanpan.benchmarks.turns;

import io.suanpan.engine.api.Internal;
