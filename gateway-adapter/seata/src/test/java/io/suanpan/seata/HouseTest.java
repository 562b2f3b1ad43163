package io.suanpan.seata;

import io.suanpan.engine.house.HouseRules;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("seata", "io.suanpan.client..", "org.apache.seata..");
    }
}
