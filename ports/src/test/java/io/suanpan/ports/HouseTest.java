package io.suanpan.ports;

import io.suanpan.engine.house.HouseRules;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("ports", "io.suanpan.engine..", "io.suanpan.node..");
    }
}
