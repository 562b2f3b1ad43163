/**
 * Media driver, as the components of a process share it: its clock, the settings of its clients, and its counters. Used
 * by {@code member}, {@code backup} and {@code client}; uses none of them. Has one thread, which advances the clock.
 */
@Internal(except = "DriverClock")
package io.suanpan.replication.driver;

import io.suanpan.engine.api.Internal;
