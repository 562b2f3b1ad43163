package io.suanpan.analytics;

import io.suanpan.engine.house.HouseRules;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("analytics", "io.suanpan.engine..", "io.suanpan.journal..", "io.suanpan.snapshot..", "io.suanpan.backoffice..",
            "io.suanpan.input..", "io.suanpan.text..", "io.suanpan.node..");
    }
}
