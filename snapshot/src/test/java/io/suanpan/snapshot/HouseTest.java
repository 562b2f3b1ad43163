package io.suanpan.snapshot;

import io.suanpan.engine.house.HouseRules;
import org.junit.jupiter.api.Test;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("snapshot", "io.suanpan.engine..");
    }

    @Test
    void shouldKeepAShareOfItsCore() {
        requireCourtesyInsteadOfYield();
    }
}
