package io.suanpan.feed;

import io.suanpan.engine.house.HouseRules;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("feed", "io.suanpan.engine..", "io.suanpan.access..", "io.suanpan.journal..", "io.suanpan.snapshot..", "io.suanpan.text..",
            "io.suanpan.backoffice..", "io.suanpan.standalone.notes..", "io.suanpan.node..", "io.suanpan.replication.member..",
            "io.suanpan.settings..", "org.apache.kafka..");
    }
}
