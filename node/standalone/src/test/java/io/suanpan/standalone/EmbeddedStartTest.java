package io.suanpan.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.process.ChildJvm;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

/** Starts in a process that lacks something. */
class EmbeddedStartTest {
    @TempDir
    private Path home;

    @Test
    void shouldNameAnOlderRocksDbAndCreateNoFile() throws Exception {
        final String said = start(List.of(), "older");

        assertTrue(said.matches("(?s).*refused: .*RocksDB 10\\.1\\.3 .*rocksdbjni-.*\\.jar.*"), said);
        assertFalse(Files.exists(home.resolve("data")));
    }

    @Test
    void shouldNameTheOptionIfDirectMemoryIsShort() throws Exception {
        final String said = start(List.of("-XX:MaxDirectMemorySize=1m"), "usual");

        assertTrue(said.matches("(?s).*refused: .*-XX:MaxDirectMemorySize.*"), said);
    }

    private String start(final List<String> options, final String library) throws Exception {
        final Process process = ChildJvm.of(options, EmbeddedStartTest.class, home.resolve("data").toString(), library).start();
        final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), said);
        return said;
    }

    /** Opens a node in a directory. With "older", RocksDB first gets the version that Kafka Streams brings. */
    public static void main(final String[] arguments) throws Exception {
        if (arguments[1].equals("older")) {
            RocksDB.loadLibrary();
            final Field version = RocksDB.class.getDeclaredField("version");
            version.setAccessible(true);
            version.set(null, new RocksDB.Version((byte) 10, (byte) 1, (byte) 3));
        }
        try {
            EmbeddedNode
                .open(Path.of(arguments[0]), "ledger { accounts = 100, transfers = 2000, holds = 100 }, journal.ring-bytes = 16 MiB")
                .close();
        } catch (final IllegalStateException e) {
            System.out.println("refused: " + e.getMessage());
        }
    }
}
