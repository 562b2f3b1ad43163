package io.suanpan.settlement;

import io.suanpan.engine.house.HouseRules;
import org.junit.jupiter.api.Test;

/** Architecture rules of the readers of bills and bank statements. They know neither the ledger nor reconciliation. */
class InputHouseTest extends HouseRules {
    InputHouseTest() {
        super("input", "io.suanpan.engine.api", "io.suanpan.engine.file", "io.suanpan.engine.wire", "io.suanpan.settings..",
            "io.suanpan.client..");
    }

    @Test
    void shouldBuildEachReaderOnTheSimplerOnes() {
        requireSeesOnly("camt", "file");
        requireSeesOnly("bill", "camt", "file");
        requireUsedOnlyBy("io.suanpan.client..", "opening");
    }
}
