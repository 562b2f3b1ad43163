package io.suanpan.http;

import io.suanpan.engine.house.HouseRules;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("http", "io.suanpan.engine..", "io.suanpan.access..", "io.suanpan.text..", "io.netty..");
    }
}
