package io.suanpan.backoffice;

import io.suanpan.engine.house.HouseRules;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("backoffice", "io.suanpan.engine..", "io.suanpan.journal..", "io.suanpan.snapshot..", "io.suanpan.text..",
            "io.suanpan.client..", "io.suanpan.settings..", "io.suanpan.input..");
    }
}
