package io.suanpan.node.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.Keys;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.acts.Act;
import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.log.Durability;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Events of a node, over restarts. */
class EventWatchTest {
    private static final long NOTE_OF_A_NIGHT = 1L << Integer.SIZE | 21;
    private static final String SETTINGS = """
        ledger { accounts = 100, transfers = 100, holds = 100 }
        history.filter-bytes = 16 MiB
        journal { block-bytes = 4 MiB, ring-bytes = 5 MiB, roll-bytes = 16 MiB, touch-bytes = 256 KiB }
        """;

    @TempDir
    private Path data;

    /** Runs a node without snapshots, so each start replays all commands. */
    private void run(final String version, final Consumer<Suanpan> work) throws IOException {
        final NodeSettings settings = NodeSettings.read(Files.writeString(data.resolve("suanpan.conf"), SETTINGS));
        try (NodeEngine node = new EngineOpening(settings).keptIn(data, Durability.PROCESS).open();
            EventWatch watch = new EventWatch(new EventLog(data), new Node(node.engine(), Durability.PROCESS).host(), new Keys(),
                version)) {
            watch.look();
            work.accept(node.engine());
        }
    }

    private static Command limit(final long account) {
        return Command.of(Operation.SET_LIMIT).id(account).creditLimit(0).build();
    }

    private List<String> kinds() {
        return new EventLog(data).all().stream().map(Event::kind).sorted().toList();
    }

    @Test
    void shouldListEachActOnceAndOnlyIfItWasDone() throws IOException {
        run("1", engine -> {
            engine.execute(Command.of(Operation.OPEN_ACCOUNT).id(7).ledger(156).code(1).build());
            engine.execute(List.of(limit(7), limit(8)));
            engine.execute(List.of(Command.of(Operation.SET_LIMIT).id(7).creditLimit(0).flags(AccountFlags.LINKED).build(), limit(8)));
            engine.execute(Command.of(Operation.ACT).id(NOTE_OF_A_NIGHT).build());
            engine.execute(Act.RESTORED.command());
        });
        assertEquals(List.of("restored", "set_limit", "started"), kinds());
        assertEquals(Map.of("account_id", "7", "sequence", "2"), new EventLog(data).last("set_limit"));

        run("2", Suanpan::openBooks);
        assertEquals(List.of("build_changed", "opened", "restored", "set_limit", "started", "started"), kinds());
        assertEquals(Map.of("earlier", "1", "version", "2"), new EventLog(data).last("build_changed"));
    }

    @Test
    void shouldKeepRareEventsInASmallFileThatWasCut() throws IOException {
        new EventLog(data).add("elected", Map.of("leader", "\"1\"\n"));
        Files.writeString(data.resolve("events"), "\0\0\n[]\n{\"timestamp\":\"17", StandardOpenOption.APPEND);
        final EventLog events = new EventLog(data);
        IntStream.range(0, 3_000).forEach(number -> events.add("freeze", Map.of("account_id", Integer.toString(number))));

        assertEquals(EventLog.OF_EACH_KIND + 1, kinds().size());
        assertEquals("\"1\"\n", new EventLog(data).last("elected").get("leader"));
        assertEquals("2999", new EventLog(data).last("freeze").get("account_id"));
        assertTrue(Files.readAllLines(data.resolve("events")).size() < 1_100);
    }
}
