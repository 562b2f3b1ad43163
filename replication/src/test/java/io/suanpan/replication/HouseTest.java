package io.suanpan.replication;

import io.suanpan.engine.house.HouseRules;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("replication", "io.suanpan.engine..", "io.suanpan.access..", "io.suanpan.journal..", "io.suanpan.snapshot..", "io.aeron..");
    }
}
