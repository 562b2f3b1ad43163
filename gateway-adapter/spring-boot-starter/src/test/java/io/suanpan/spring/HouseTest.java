package io.suanpan.spring;

import io.suanpan.engine.house.HouseRules;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("spring", "io.suanpan.client..");
    }
}
