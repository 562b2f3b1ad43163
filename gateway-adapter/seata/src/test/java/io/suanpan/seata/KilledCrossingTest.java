package io.suanpan.seata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.BridgeReport;
import io.suanpan.client.Clusters;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.TrialBalance;
import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.node.Main;
import io.suanpan.seata.CrossingShop.Plan;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Campaign: 10,000 payments cross two ledgers in both directions, while the coordinator, the application and each ledger are killed. Some
 * are cancelled. The statements of the accounts are the judge, not the answers of the client.
 */
@Tag(Campaign.LONG)
class KilledCrossingTest {
    private static final int ORDERS = Campaign.size(10_200, 10_200);
    private static final int ROUNDS = Campaign.size(1, 1);
    private static final long BANK = 1;
    private static final long OPENING = 100L * ORDERS;
    private static final Pattern LINE = Pattern.compile("order (\\d+) (paid|unpaid)\\.");

    private enum Victim {
        COORDINATOR,
        APPLICATION,
        FIRST_LEDGER,
        SECOND_LEDGER
    }

    private final Random random = new Random(Seeds.next(KilledCrossingTest.class));
    private final Process[] nodes = new Process[2];
    private final List<SuanpanClient> clients = new ArrayList<>();
    private final BitSet answered = new BitSet();
    @TempDir
    private Path home;
    private CoordinatorProcess coordinator;
    private Process shop;
    private long readBytes;
    private long heldAtKills;

    @AfterEach
    void stop() {
        clients.forEach(SuanpanClient::close);
        Stream.of(shop, nodes[0], nodes[1]).filter(Objects::nonNull).forEach(KilledCrossingTest::kill);
    }

    @Test
    void shouldConserveMoneyAndPayEachOrderOnce() throws IOException {
        coordinator = CoordinatorProcess.shared();
        for (int node = 0; node < nodes.length; node++) {
            startNode(node);
            clients.add(SuanpanClient.connect(address(node)).within(Duration.ofSeconds(Await.DEADLINE_S)));
        }
        openAccounts();
        startShop();
        final List<Victim> victims = new ArrayList<>();
        IntStream.range(0, ROUNDS).forEach(round -> victims.addAll(List.of(Victim.values())));
        Collections.shuffle(victims, random);
        final int stretch = ORDERS * 4 / 5 / victims.size();
        for (int i = 0; i < victims.size(); i++) {
            awaitAnswers(i * stretch + stretch / 2 + random.nextInt(stretch / 2));
            killAndStart(victims.get(i));
        }
        awaitAnswers(ORDERS);
        Await.until("the coordinator has finished all transactions", () -> coordinator.openSessions() == 0);

        assertTrue(heldAtKills > 0, "no kill has met a payment that was under way");
        assertEachOrderIsPaidOnceOrNotAtAll();
        assertMoneyIsConserved();
    }

    private void openAccounts() {
        Clusters.create(clients);
        clients.forEach(client -> send(client, Command.openAccount(BANK).ledger(156).code(1001)));
        for (int owner = 0; owner < CrossingShop.NAMES.size(); owner++) {
            final long account = CrossingShop.account(owner);
            send(client(owner), Command.openAccount(account).ledger(156).code(2004).debitsMustNotExceedCredits());
            if (owner < CrossingShop.OWNERS) {
                send(client(owner), Command.transfer().id(account).debitAccountId(BANK).creditAccountId(account).amount(OPENING).ledger(156)
                    .code(4));
            }
        }
    }

    private void killAndStart(final Victim victim) throws IOException {
        System.out.println("kill of " + victim + " after " + answered.cardinality() + " answers");
        switch (victim) {
            case COORDINATOR -> {
                coordinator.kill();
                heldAtKills += held();
                coordinator.start();
            }
            case APPLICATION -> {
                kill(shop);
                heldAtKills += held();
                startShop();
            }
            case FIRST_LEDGER, SECOND_LEDGER -> {
                final int node = victim == Victim.FIRST_LEDGER ? 0 : 1;
                kill(nodes[node]);
                startNode(node);
            }
        }
    }

    /** Waits until the application has told the outcome of so many orders. No outcome may differ from the plan, in any of its lives. */
    private void awaitAnswers(final int count) {
        while (answered.cardinality() < count) {
            awaitProgress(Math.min(count, answered.cardinality() + 100));
        }
    }

    private void awaitProgress(final int count) {
        Await.until(count + " orders are answered", () -> {
            final boolean isAlive = shop.isAlive();
            LINE.matcher(newLines()).results().forEach(line -> {
                final int order = Integer.parseInt(line.group(1));
                assertEquals(Plan.of(order).crossings() == 1 ? "paid" : "unpaid", line.group(2), line::group);
                answered.set(order);
            });
            assertTrue(isAlive, () -> LINE.matcher(text(home.resolve("shop.out"))).replaceAll("").replaceAll("\n+", "\n"));
            return answered.cardinality() >= count;
        });
    }

    private void assertEachOrderIsPaidOnceOrNotAtAll() {
        // For each order and account, the changes of the balance.
        final Map<String, Map<Long, List<Long>>> changes = new HashMap<>();
        for (int owner = 0; owner < CrossingShop.NAMES.size(); owner++) {
            long balance = 0;
            for (final StatementRow row : statement(owner)) {
                final long change = row.creditsPosted() - row.debitsPosted() - balance;
                balance += change;
                if (change != 0 && row.debitAccountId() != BANK) {
                    changes.computeIfAbsent(row.reference(), number -> new HashMap<>())
                        .computeIfAbsent(CrossingShop.account(owner), account -> new ArrayList<>()).add(change);
                }
            }
        }
        for (int order = 0; order < ORDERS; order++) {
            final int crossings = Plan.of(order).crossings();
            final long amount = CrossingShop.amount(order);
            final Map<Long, List<Long>> expected = Map.of(
                CrossingShop.account(CrossingShop.payer(order)), List.of(-amount, amount).subList(0, crossings),
                CrossingShop.account(CrossingShop.payee(order)), List.of(amount, -amount).subList(0, crossings));
            assertEquals(crossings == 0 ? null : expected, changes.remove("" + order), "order " + order);
        }
        assertEquals(Map.of(), changes);
    }

    private void assertMoneyIsConserved() {
        assertEquals(CrossingShop.OWNERS * OPENING, IntStream.range(0, CrossingShop.NAMES.size())
            .mapToObj(owner -> client(owner).execute(Account.read(CrossingShop.account(owner))))
            .mapToLong(account -> account.creditsPosted() - account.debitsPosted()).sum());
        assertEquals(0, held());
        final BridgeReport report = BridgeReport.read(clients);
        assertTrue(report.mirrors());
        assertEquals(List.of(), report.underWay());
        assertEquals(IntStream.range(0, ORDERS).mapToLong(order -> Plan.of(order).crossings() * CrossingShop.amount(order)).sum(),
            report.flows().stream().mapToLong(BridgeReport.Flow::sent).sum());
    }

    private long held() {
        return clients.stream().flatMap(client -> client.execute(TrialBalance.read()).stream())
            .mapToLong(row -> row.debitsPending().longValueExact()).sum();
    }

    private List<StatementRow> statement(final int owner) {
        final List<StatementRow> rows = new ArrayList<>();
        for (Statement request = Statement.of(CrossingShop.account(owner)); request != null;) {
            final Statement.Page page = client(owner).execute(request);
            rows.addAll(page.rows());
            request = page.next();
        }
        return rows;
    }

    private SuanpanClient client(final int owner) {
        return clients.get(owner % 2);
    }

    private void startShop() throws IOException {
        shop = ChildJvm.of(List.of("-Xmx512m"), CrossingShop.class, "" + ORDERS, coordinator.address(), address(0), address(1))
            .redirectInput(ProcessBuilder.Redirect.PIPE).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(home.resolve("shop.out").toFile())).start();
    }

    private void startNode(final int node) throws IOException {
        final Path settings = Files.writeString(home.resolve(node + ".conf"), """
            ledger { accounts = 1000, transfers = 100000, holds = 10000 }
            journal { block-bytes = 4 MiB, ring-bytes = 5 MiB, roll-bytes = 16 MiB, touch-bytes = 256 KiB }
            node.durability = process
            tcp.port = %d
            """.formatted(port(node)));
        final Path out = Files.createTempFile(home, "serve", ".out");
        nodes[node] = ChildJvm.of(List.of("-Xmx512m"), Main.class, "serve", "--config", settings.toString(), "--data",
            home.resolve("data" + node).toString(), "--http", "0").redirectErrorStream(true).redirectOutput(out.toFile()).start();
        Await.until("the node is ready", () -> text(out).contains("ready at") || !nodes[node].isAlive());
        assertTrue(nodes[node].isAlive(), () -> text(out));
    }

    /** Whole lines that the application has printed since the last call. */
    private String newLines() {
        try (RandomAccessFile file = new RandomAccessFile(home.resolve("shop.out").toFile(), "r")) {
            final byte[] bytes = new byte[(int) (file.length() - readBytes)];
            file.seek(readBytes);
            file.readFully(bytes);
            final String text = new String(bytes, StandardCharsets.ISO_8859_1);
            readBytes += text.lastIndexOf('\n') + 1;
            return text.substring(0, text.lastIndexOf('\n') + 1);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The network is the test's own, so its ports are free. */
    private static int port(final int node) {
        return 8731 + node;
    }

    private static String address(final int node) {
        return "127.0.0.1:" + port(node);
    }

    private static void send(final SuanpanClient client, final Command command) {
        assertEquals(Outcome.Status.SUCCEEDED, client.execute(command).status());
    }

    private static void kill(final Process process) {
        process.destroyForcibly().onExit().join();
    }

    private static String text(final Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
