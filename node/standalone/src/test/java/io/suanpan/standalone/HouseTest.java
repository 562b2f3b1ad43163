package io.suanpan.standalone;

import io.suanpan.engine.house.HouseRules;
import org.junit.jupiter.api.Test;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("standalone", "io.suanpan.engine..", "io.suanpan.settings..", "io.suanpan.history..", "io.suanpan.journal..",
            "io.suanpan.snapshot..", "io.suanpan.access..", "io.suanpan.client..");
    }

    @Test
    void shouldSeeOnlyThePackagesBelow() {
        requireSeesOnly("config");
        requireSeesOnly("notes");
        requireSeesOnly("watch", "config");
        requireSeesOnly("compose", "config", "notes", "watch");
    }
}
