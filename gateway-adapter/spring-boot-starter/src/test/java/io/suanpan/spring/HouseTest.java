package io.suanpan.spring;

import io.suanpan.engine.house.HouseRules;
import org.junit.jupiter.api.Test;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("spring", "io.suanpan.client..");
    }

    @Test
    void shouldSeeOnlyThePackagesBelow() {
        requireSeesOnly("tables");
    }
}
