package io.suanpan.benchmarks;

import io.suanpan.engine.house.HouseRules;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("benchmarks", "io.suanpan..", "net.openhft..", "io.aeron..", "org.apache.kafka..");
    }
}
