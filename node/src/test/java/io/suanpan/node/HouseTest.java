package io.suanpan.node;

import io.suanpan.engine.house.HouseRules;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("node", "io.suanpan.engine..", "io.suanpan.access..", "io.suanpan.history..", "io.suanpan.journal..", "io.suanpan.snapshot..",
            "io.suanpan.settings..", "io.suanpan.standalone..", "io.suanpan.replication..", "io.suanpan.migration..",
            "io.suanpan.text..", "io.suanpan.http..", "io.suanpan.tcp..", "io.suanpan.iso8583..", "io.suanpan.backoffice..",
            "io.suanpan.input..", "io.suanpan.client..");
    }
}
