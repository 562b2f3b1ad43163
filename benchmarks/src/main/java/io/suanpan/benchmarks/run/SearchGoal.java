package io.suanpan.benchmarks.run;

/**
 * Goal of a search for the highest rate.
 *
 * @param p99Us limit for the latency of 99 % of the commands
 * @param times number of successive periods in which a rate must hold the limit
 */
public record SearchGoal(double p99Us, int times) {}
