package io.suanpan.testkit;

import io.suanpan.engine.house.HouseRules;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("testkit", "io.suanpan.engine..", "io.suanpan.access..", "io.suanpan.client..", "io.suanpan.tcp..", "org.junit.jupiter..");
    }
}
