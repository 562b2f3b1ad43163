package io.suanpan.replication;

import io.aeron.archive.Archive;
import io.aeron.cluster.RecordingLog;
import io.suanpan.engine.house.HouseRules;
import org.junit.jupiter.api.Test;

/** Architecture rules of this module. */
class HouseTest extends HouseRules {
    HouseTest() {
        super("replication", "io.suanpan.engine..", "io.suanpan.access..", "io.suanpan.journal..", "io.suanpan.snapshot..", "io.aeron..");
    }

    @Test
    void shouldHaveTheAeronWhoseFilesItReadsAndWrites() {
        requireVersion(Archive.class, "aeron-archive-1.51.0.jar", "RecordingEnds and LogFrames know its catalog and its segments");
        requireVersion(RecordingLog.class, "aeron-cluster-1.51.0.jar", "ContinuedLog and LogReader know its snapshots and its log");
    }
}
