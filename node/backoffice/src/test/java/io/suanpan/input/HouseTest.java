package io.suanpan.input;

import io.suanpan.engine.house.HouseRules;
import org.junit.jupiter.api.Test;

/** Architecture rules of the readers of users' files. They know neither the ledger nor the back office. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("input", "io.suanpan.engine.api", "io.suanpan.engine.file", "io.suanpan.settings..", "io.suanpan.client..");
    }

    @Test
    void shouldReadFilesWithoutKnowingTheirSubject() {
        requireSeesOnly("file");
        requireUsedOnlyBy("io.suanpan.client..", "opening");
    }
}
