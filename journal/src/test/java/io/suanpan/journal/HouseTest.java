package io.suanpan.journal;

import io.suanpan.engine.house.HouseRules;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("journal", "io.suanpan.engine..", "io.suanpan.history..", "net.openhft..");
    }
}
