package io.suanpan.migration;

import io.suanpan.engine.house.HouseRules;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("migration", "io.suanpan.engine..", "io.suanpan.settings..", "io.suanpan.history..", "io.suanpan.journal..",
            "io.suanpan.snapshot..", "io.suanpan.standalone..", "io.suanpan.replication..", "io.suanpan.backoffice..");
    }
}
