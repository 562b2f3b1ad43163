package io.suanpan.node;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The map of a bill that is named without a directory finds the files that it includes. */
class BillMapIncludeTest {
    @Test
    void shouldReadThem(@TempDir final Path home) throws Exception {
        IncludeTest.assertReadsIncluded(home,
            "reconcile --ours b.conf --book-date 2026-11-24 --account 1 --format csv --map a.conf --bill b.conf");
    }
}
