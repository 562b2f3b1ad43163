package io.suanpan.journal;

import io.suanpan.engine.house.HouseRules;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import org.junit.jupiter.api.Test;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("journal", "io.suanpan.engine..", "net.openhft..");
    }

    @Test
    void shouldHaveTheChronicleWhoseFilesItReadsAndWrites() {
        requireVersion(SingleChronicleQueue.class, "chronicle-queue-2026.4.jar",
            "StoreHeader, EndMark, QueueMetadata and PageToucher know its files");
    }
}
