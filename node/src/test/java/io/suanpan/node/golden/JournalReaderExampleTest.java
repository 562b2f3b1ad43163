package io.suanpan.node.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.backoffice.audit.JournalDump;
import io.suanpan.engine.process.Programs;
import io.suanpan.engine.process.Release;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.JournalFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Example {@code examples/journal-reader}: it reads the same commands as {@code suanpan journal dump}. */
@Tag(Campaign.LONG)
class JournalReaderExampleTest {
    private static final Path READER = Path.of("../examples/journal-reader/read_journal.py");
    /** Members that the dump derives from a field, or writes in another form. */
    private static final Set<String> DERIVED = Set.of(
        "batch", "book_date", "limit", "final", "side", "reversed", "debits", "credits");
    private static final Map<String, String> OTHER_NAMES = Map.of(
        "account_id", "id", "hold_id", "reference_id", "original_id", "reference_id", "previous_id", "reference_id");

    @TempDir
    private Path home;

    @ParameterizedTest
    @MethodSource(Release.ALL)
    void shouldReadTheSameCommandsAsTheDump(final Release release) throws Exception {
        final Path data = ReleasedData.unpack(release.commit(), "aging", home).path("data");
        final List<String> dumped = dump(data);
        final List<String> read = read(data);
        assertEquals(dumped.size(), read.size());
        for (int i = 0; i < dumped.size(); i++) {
            final Map<String, String> fields = FlatJson.of(read.get(i));
            final String line = dumped.get(i) + " and " + read.get(i);
            FlatJson.of(dumped.get(i)).forEach((name, value) -> {
                if (!DERIVED.contains(name) && !name.startsWith("flags")) {
                    assertEquals(value, fields.getOrDefault(OTHER_NAMES.getOrDefault(name, name), "0"), line);
                }
            });
        }
    }

    private static List<String> dump(final Path data) throws IOException {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertNull(new JournalDump(1, Long.MAX_VALUE, out).run(JournalFiles.of(data)));
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private List<String> read(final Path data) throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of(Programs.require("python3"), READER.toString()));
        try (Stream<Path> files = Files.list(data.resolve("journal"))) {
            files.map(Path::toString).filter(file -> file.endsWith(".cq4")).forEach(command::add);
        }
        final Path out = home.resolve("out");
        final Process process = new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(home.resolve("err").toFile())
            .start();
        assertEquals(true, process.waitFor(Await.DEADLINE_S, TimeUnit.SECONDS));
        assertEquals(0, process.exitValue(), () -> "see what it wrote: " + home.resolve("err"));
        return Files.readAllLines(out);
    }
}
