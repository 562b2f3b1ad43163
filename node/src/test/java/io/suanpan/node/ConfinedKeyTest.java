package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.KeyFile;
import io.suanpan.access.Keys;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.StandaloneNode;
import io.suanpan.standalone.watch.WatchedNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keys with bounds at a standalone node, in its journal, and under older rules. */
@Tag(Campaign.SCALED)
class ConfinedKeyTest extends ConfinedKeyChecks {
    @Override
    void open(final Consumer<WatchedNode> opened) throws IOException {
        final NodeSettings settings = settings("");
        final Path data = home.resolve("data");
        opened.accept(new StandaloneNode(new EngineOpening(settings).keptIn(data, Durability.PROCESS).open(), settings, data));
    }

    @Test
    @Order(4)
    void shouldRefuseAConfinedKeyUntilTheRulesKnowBounds() throws IOException {
        final String open = ShortCommands.json("open_account id=101 flags=[guard]");
        try (Suanpan engine = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(10).transfers(100).holds(10))
            .state(empty -> empty.rules(RulesVersion.V2)));
            KeyedPorts old = new KeyedPorts(new Node(engine, Durability.MEMORY), new Keys(new KeyFile(home.resolve("keys"))))) {
            assertTrue(old.overHttp(texts.get("shop"), open).contains("suanpan:not_ready"));
            assertEquals(503, old.http(texts.get("yuan"), "/v1/accounts?code=1", null).statusCode());
            assertTrue(old.overTcp(texts.get("shop"), KeyedPorts.batch(open), 0).startsWith("3 "));
            assertEquals(0, engine.status().sequence());
            assertEquals("ok", old.overHttp(texts.get("free"), open));
            assertEquals(0, engine.execute(Command.of(Operation.LOOKUP_ACCOUNT).id(101).build()).account().key());

            engine.execute(Command.of(Operation.UPGRADE).id(RulesVersion.V3.number()).build());
            assertEquals("exists", old.overHttp(texts.get("shop"), open));
        }
    }

    /** The bounds stand behind the last command of a request, and a replay that ends before that needs them too. */
    @Test
    @Order(6)
    void shouldHaveKeysAndBoundsInTheJournal() throws InterruptedException {
        final long before = ports.get(0).node.status().sequence();
        assertEquals("ok", send("shop", "transfer id=801 from=101 to=102 amount=1 ; transfer id=802 from=101 to=200 amount=1"
            + " ; transfer id=803 from=101 to=102 amount=1"));
        stop();
        final String data = home.resolve("data").toString();
        final Program.Ended past = new Program(home)
            .input(ShortCommands.json("account_transfers account_id=101 reversed=true limit=1"))
            .run("exec", "--data", data, "--until-sequence", Long.toString(before + 2));
        assertTrue(past.out().matches("(?s).*\"id\":\"801\".*\"key\":3.*"), past::toString);

        final List<String> changes = new Program(home).run("journal", "dump", "--data", data, "--to", "2000").out().lines()
            .filter(line -> Stream.of(Operation.values()).anyMatch(operation -> !operation.isOfNodes()
                && !Operation.isRead(operation.number()) && line.contains("\"op\":\"" + operation.text() + '"')))
            .toList();
        assertTrue(changes.size() > 300, changes::toString);
        assertEquals(List.of(), changes.stream().filter(line -> !line.contains("\"key\":")).toList());
        assertTrue(changes.stream().anyMatch(line -> line.contains("\"op\":\"set_name\"")
            && line.contains("\"key\":3,\"bounds\":\"ledgers=156 account-codes=1-2 max-amount=5000 guarded-only\"")));
    }
}
