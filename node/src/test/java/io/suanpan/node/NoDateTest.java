package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.KeyFile;
import io.suanpan.access.Keys;
import io.suanpan.access.Role;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderList;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.log.Durability;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.StandaloneNode;
import io.suanpan.standalone.watch.WatchedNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests that need a book date, at both ports of a node that has paid an order before its first day-cut. */
class NoDateTest {
    private static final LocalDate FIRST = LocalDate.of(2026, 11, 10);
    private static final String SETTING = "day-cut.at";

    private WatchedNode node;
    private String key;
    private KeyedPorts ports;
    private SuanpanClient client;

    @BeforeEach
    void pay(@TempDir final Path data) throws IOException {
        final NodeSettings settings = NodeSettings.parse(ServingNode.SETTINGS);
        node = new StandaloneNode(new EngineOpening(settings).keptIn(data, Durability.PROCESS).open(), settings, data);
        final KeyFile keys = new KeyFile(data.resolve("keys"));
        key = keys.createWithin("all", Role.OPERATE, 0, null, Bounds.NONE);
        ports = new KeyedPorts(node, new Keys(keys));
        client = ports.client(key);
        for (int id = 1; id <= 3; id++) {
            client.execute(Command.openAccount(id).ledger(156).code(1));
        }
        assertEquals(Reason.OK, client.execute(OrderCommand.pay("undated", 1, 2, 6_400)).reason());
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(client, ports, node);
    }

    @Test
    void shouldRefuseThemAndNameTheSetting() {
        requireRefused(2, FIRST, SETTING);
        requireRefused("/v1/orders?account_id=2&to_date=" + FIRST, SETTING);
        requireRefused("/v1/attempts?from_date=" + FIRST, SETTING);
        assertEquals(1, client.execute(OrderList.of(2)).orders().size());

        assertEquals(Reason.DAY_CUT_NEEDED, client.execute(Command.setVelocity(1, 50_000, 0)).reason());
        final String limit = ports.http(key, "/v1/commands", "{\"op\":\"set_velocity\",\"account_id\":1,\"max_debit_count\":1}").body();
        assertTrue(limit.contains("\"day_cut_needed\"") && limit.contains(SETTING), limit);
    }

    @Test
    void shouldTakeAFirstDateOfLastYearOnlyWithItsFlag() {
        final String cut = "{\"op\":\"day_cut\",\"book_date\":\"%s\"%s}";
        final LocalDate lastYear = LocalDate.now(ZoneOffset.UTC).minusYears(1);
        assertEquals("book_date_too_far", ports.overHttp(key, cut.formatted(lastYear, "")));
        assertEquals("ok", ports.overHttp(key, cut.formatted(lastYear, ",\"flags\":[\"far_ahead\"]")));
        assertEquals("ok", ports.overHttp(key, cut.formatted(lastYear.plusDays(1), "")));
    }

    @Test
    void shouldNeverLeaveOutAnOrderFromBeforeTheFirstCut() {
        client.execute(Command.dayCut(FIRST));
        client.execute(OrderCommand.pay("dated", 1, 2, 100));
        client.execute(OrderCommand.pay("other", 1, 3, 100));

        requireRefused(2, FIRST.minusDays(1), "before the first day-cut");
        requireRefused("/v1/orders?account_id=2&to_date=" + FIRST.minusDays(1), "before the first day-cut");
        assertEquals(1, client.execute(OrderList.of(2).fromDate(FIRST)).orders().size());
        assertEquals(2, client.execute(OrderList.of(2).toDate(FIRST)).orders().size());
        assertEquals(1, client.execute(OrderList.of(3).fromDate(FIRST.minusDays(1))).orders().size());
        assertEquals(Reason.OK, client.execute(Command.setVelocity(1, 50_000, 0)).reason());
    }

    private void requireRefused(final long account, final LocalDate from, final String cause) {
        requireRefused("/v1/orders?account_id=" + account + "&from_date=" + from, cause);
        final String message = assertThrows(RuntimeException.class, () -> client.execute(OrderList.of(account).fromDate(from)))
            .getMessage();
        assertTrue(message.contains(cause), message);
    }

    private void requireRefused(final String path, final String cause) {
        final HttpResponse<String> answer = ports.http(key, path, null);
        assertEquals(400, answer.statusCode(), answer::body);
        assertTrue(answer.body().contains(cause), answer::body);
    }
}
