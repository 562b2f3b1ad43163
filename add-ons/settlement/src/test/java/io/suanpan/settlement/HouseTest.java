package io.suanpan.settlement;

import io.suanpan.engine.house.HouseRules;
import org.junit.jupiter.api.Test;

/** Architecture rules of this module. It shares its root package with {@code node/backoffice}. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("backoffice", "io.suanpan.engine..", "io.suanpan.access..", "io.suanpan.journal..", "io.suanpan.snapshot..",
            "io.suanpan.text..", "io.suanpan.client..", "io.suanpan.settings..", "io.suanpan.http..", "io.suanpan.node..",
            "io.suanpan.input..");
    }

    @Test
    void shouldCalculatePayoutsFromPlainFigures() {
        requireSeesOnly("settle.calculation");
    }

    @Test
    void shouldEncodeTheStateOfSettlementsInOnePackage() {
        requireOnlyOwnerUses(".*[.](userData[0-9]+|get(Most|Least)SignificantBits)[(].*", "settle", "settle.stored");
    }

    @Test
    void shouldUseTheServerOnlyForSubcommandsAndPayouts() {
        requireUsedOnlyBy("io.suanpan.node..", "cli", "serve");
        requireUsedOnlyBy("io.suanpan.http..", "cli", "serve");
    }
}
