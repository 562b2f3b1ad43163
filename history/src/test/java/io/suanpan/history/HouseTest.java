package io.suanpan.history;

import io.suanpan.engine.house.HouseRules;
import org.junit.jupiter.api.Test;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("history", "io.suanpan.engine..", "org.rocksdb..");
    }

    @Test
    void shouldSeeOnlyThePackagesBelow() {
        requireSeesOnly("pace");
        requireSeesOnly("filters");
        requireSeesOnly("blocks", "pace");
        requireSeesOnly("runs", "pace", "filters", "blocks");
        requireSeesOnly("index", "pace", "filters", "runs");
        requireSeesOnly("segments", "filters", "blocks", "runs");
        requireSeesOnly("references", "filters", "blocks", "runs");
    }

    @Test
    void shouldKeepAShareOfItsCore() {
        requireCourtesyInsteadOfYield();
    }
}
