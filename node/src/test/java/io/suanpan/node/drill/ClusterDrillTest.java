package io.suanpan.node.drill;

import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.entry.EntryView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Drill of three members, which all receive orders. */
@Tag(Campaign.LONG)
class ClusterDrillTest {
    /** The killed leader replays the whole log with cold code, beside two warm members. At the end all begin at a snapshot. */
    @Test
    @Timeout(value = Drill.TIMEOUT_MINUTES, unit = TimeUnit.MINUTES)
    void shouldAnswerAsTheModelDoes(@TempDir final Path home) throws IOException, InterruptedException {
        try (Drill drill = new Drill(home, 3, Seeds.next(ClusterDrillTest.class))) {
            drill.warmUp();
            drill.round(leader(drill)::kill);
            drill.round(drill::start);
            final String urls = drill.nodes().stream().map(LaunchedNode::url).collect(Collectors.joining(","));
            drill.round(() -> Launcher.output(Launcher.of("cluster", "snapshot", "--nodes", urls, "--wait", "" + Await.DEADLINE_S), home));
            drill.round(drill::killAll);
            drill.stop();

            drill.judge();
            final List<String> judged = entries(drill.nodes().get(0), drill.sequence());
            for (final LaunchedNode other : drill.nodes().subList(1, 3)) {
                assertIterableEquals(judged, entries(other, drill.sequence()), "journal in " + other.data());
            }
        }
    }

    private static LaunchedNode leader(final Drill drill) {
        final List<LaunchedNode> leaders = new ArrayList<>();
        drill.await("a leader", () -> leaders.addAll(drill.nodes().stream().filter(node -> node.ask("GET", "/health/leader").isPresent())
            .toList()));
        return leaders.get(0);
    }

    /** Digests and checksums of the entries up to a sequence. Members stop one after the other, so their ends can differ. */
    private static List<String> entries(final LaunchedNode node, final long last) {
        final List<String> entries = new ArrayList<>();
        try (JournalReader journal = JournalReader.open(node.data(), 1, last)) {
            while (journal.next()) {
                final EntryView entry = journal.entry();
                entries.add(entry.firstSequence() + ": " + entry.digest() + ' ' + entry.payloadCrc());
            }
            assertNull(journal.fault());
        }
        return entries;
    }
}
