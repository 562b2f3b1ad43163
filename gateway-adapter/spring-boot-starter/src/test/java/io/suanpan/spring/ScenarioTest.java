package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderList;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.OrderState;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.UnansweredException;
import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.process.Programs;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.Main;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.BeansException;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Campaign: {@code clients/scenarios.table} through all clients and the starter. The runbook's own lines make the keys and set up TLS. */
@Tag(Campaign.LONG)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ScenarioTest {
    private static final Path TOP = Path.of("../..").toAbsolutePath().normalize();

    private final HikariDataSource pool = WalletFixture.pool(WalletFixture.h2());
    private final TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
    private NodeProcess node;
    private String key;
    private String keyWithoutFacts;
    private String certificate;
    private AnnotationConfigApplicationContext spring;
    private WalletOperations wallets;
    private SuanpanClient client;
    private Wallet buyer;
    private Wallet shop;

    @BeforeAll
    void followTheRunbook(@TempDir final Path home) throws Exception {
        final String section = Files.readString(TOP.resolve("docs/operate/runbook.md")).split("## Keys and certificates", -1)[1];
        final String lines = Pattern.compile("(?s)```sh\n(.*?)```").matcher(section).results().limit(4).map(block -> block.group(1))
            .collect(Collectors.joining()).replace("/etc/suanpan", home + "/etc").replace("/var/lib/suanpan", home + "/data")
            .replaceAll(" -[og] suanpan", "");
        final ProcessBuilder shell = new ProcessBuilder("bash", "-ec", """
            program=("$@"); suanpan() { "${program[@]}" "$@"; }; systemctl() { :; }
            mkdir etc data; HOST=127.0.0.1 NAMES=IP:127.0.0.1
            """ + lines + "suanpan keys create plain --role transact --no-disputes --data data > plain.key", "-").directory(home.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
        Programs.require("openssl");
        shell.command().addAll(ChildJvm.of(List.of("-XX:TieredStopAtLevel=1"), Main.class).command());
        assertEquals(0, shell.start().waitFor());
        node = new NodeProcess(home, Files.readString(home.resolve("etc/suanpan.conf")), null, Map.of());
        key = Files.readString(home.resolve("gateway.key")).strip();
        keyWithoutFacts = Files.readString(home.resolve("plain.key")).strip();
        certificate = home.resolve("secrets/ca.pem").toString();
        try (SuanpanClient operator = SuanpanClient.at(node.tcp()).key(Files.readString(home.resolve("secrets/nodes.key")).strip())
            .tls(Path.of(certificate)).connect().within(Duration.ofMinutes(5))) {
            operator.execute(new Batch().add(Command.openAccount(1).ledger(840).code(1)).add(Command.setRule("free")));
            spring = start("scope=shop", "rule=free");
            wallets = spring.getBean(WalletOperations.class);
            client = spring.getBean(SuanpanClient.class);
            operator.execute(Command.setRule("tenth", Fee.to(wallets.open("we", Wallet.FEES, "CNY").accountId(), 2).ratePpm(100_000)));
        }
    }

    @AfterAll
    void stop() {
        Optional.ofNullable(spring).ifPresent(AnnotationConfigApplicationContext::close);
        Optional.ofNullable(node).ifPresent(NodeProcess::close);
    }

    @ParameterizedTest
    @CsvSource({"'', needs-scope. Set suanpan.scope", "scope=shop, needs-rule. Set suanpan.rule", "scope=shop rule=none, set_rule"})
    void shouldNameWhatTheKeyLacksAtTheStartAndInHealth(final String settings, final String cure) {
        final String message = assertThrows(BeansException.class, () -> start(settings.split(" ", -1)).close()).getMessage();
        assertTrue(message.contains(cure), message);
        try (AnnotationConfigApplicationContext unchecked = start((settings + " check-at-start=false").split(" ", -1))) {
            Await.until("health names the cure", () -> {
                final HealthCheck health = new HealthCheck(unchecked.getBean(Ledgers.class));
                assertEquals("DOWN", health.status);
                return health.details.toString().contains(cure);
            });
        }
    }

    @Test
    void shouldStayUpAndNameTheFactsThatTheKeyCannotRecord() {
        try (AnnotationConfigApplicationContext plain = SecuredClusterTest.start(null, node.tcp(), keyWithoutFacts, certificate)) {
            Await.until("health is up, and names the fact", () -> {
                final HealthCheck health = new HealthCheck(plain.getBean(Ledgers.class));
                assertEquals(health.details.containsKey("error") ? "DOWN" : "UP", health.status);
                return String.valueOf(health.details.get("keyCannot")).contains("dispute_order is out_of_bounds");
            });
        }
    }

    @Test
    void shouldBeHealthyAndWithdraw() {
        Await.until("the starter is healthy", () -> "UP".equals(new HealthCheck(spring.getBean(Ledgers.class)).status));
        final Wallet saver = wallets.open("saver", Wallet.USER, "CNY");
        for (int i = 0; i < 2; i++) {
            wallets.credit("saved", saver, Amount.minor(10));
            wallets.freeze("W", saver, Amount.minor(4));
            assertEquals(6, wallets.takeFrozen("W", saver, Amount.minor(4)).balance());
        }
    }

    @Test
    void shouldPassInJava() throws IOException {
        run("java", this::byClient);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPassInTheStarter(final boolean isInTransaction) throws IOException {
        run("starter " + isInTransaction, row -> {
            try {
                return byStarter(row, isInTransaction ? work -> transaction.executeWithoutResult(status -> work.run()) : Runnable::run);
            } catch (final WalletDeclinedException e) {
                return (e.reason() == Reason.ALREADY_REVERSED ? Reason.ORDER_CANCELLED : e.reason()).text();
            } catch (final NumberReusedException e) {
                return "taken";
            } catch (final IllegalStateException e) {
                return "error " + e.getMessage();
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"python3, python/scenarios.py", "node, node/scenarios.mjs"})
    void shouldPassInAScript(final String program, final String script) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder(Programs.require(program), TOP + "/clients/" + script, "https://" + node.http())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(
            Map.of("SUANPAN_KEY", key, "SSL_CERT_FILE", certificate, "NODE_EXTRA_CA_CERTS", certificate, "PYTHONDONTWRITEBYTECODE", "1"));
        final Process process = builder.start();
        try (PrintStream calls = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
            BufferedReader answers = process.inputReader(StandardCharsets.UTF_8)) {
            final Iterator<String> lines = answers.lines().iterator();
            run(program, row -> {
                calls.println(row.entrySet().stream().map(member -> '"' + member.getKey() + "\":"
                    + (member.getValue().matches("true|false|\\d{1,9}") ? member.getValue() : '"' + member.getValue() + '"'))
                    .collect(Collectors.joining(",", "{", "}")));
                return lines.next();
            });
        } finally {
            process.destroyForcibly();
        }
    }

    private void run(final String name, final Function<Map<String, String>, String> caller) throws IOException {
        String number = null;
        for (final String line : Files.readAllLines(TOP.resolve("clients/scenarios.table"))) {
            final List<String> cells = List.of(line.split(" +", -1));
            if (line.startsWith("scenario")) {
                number = name + " " + cells.get(1);
                buyer = wallets.open(number, Wallet.USER, "CNY");
                shop = wallets.open(number, Wallet.MERCHANT, "CNY");
                wallets.credit(number + " top-up", buyer, Amount.minor(1_000));
            } else if (line.matches("\\w.*")) {
                final String outcome = caller.apply(members(number, cells)).replaceAll("succeeded .*", "done").replace("declined ", "")
                    .replaceAll("unknown exists_with.*", "taken").replaceAll("(not_applied|error) .*out_of_bounds.*", "forbidden");
                assertEquals(cells.subList(3, 7), List.of(outcome, caller.apply(Map.of("op", "state", "scope", "shop", "number", number)),
                    Long.toString(wallets.balance(buyer).available()), Long.toString(wallets.balance(shop).available())),
                    number + ": " + line);
            }
        }
    }

    private Map<String, String> members(final String number, final List<String> cells) {
        final Map<String, String> row = new HashMap<>(Map.of("op", cells.get(0), "scope", "shop", "number", number));
        if (!"-".equals(cells.get(1))) {
            row.putAll(Map.of("order_number", number, "number", "=".equals(cells.get(1)) ? number : number + " " + cells.get(1)));
        } else if ("pay_order".equals(cells.get(0))) {
            row.putAll(Map.of("payer", Long.toString(buyer.accountId()), "payee", Long.toString(shop.accountId()), "rule", "tenth"));
        } else if ("list".equals(cells.get(0))) {
            row.put("id", Long.toString(shop.accountId()));
        }
        Pattern.compile("(\\w+)=(\\w+)").matcher(cells.get(2)).results().forEach(member -> row.put(member.group(1), member.group(2)));
        return row;
    }

    private String byClient(final Map<String, String> row) {
        try {
            return switch (row.get("op")) {
                case "list" -> client.execute(list(row)).orders().isEmpty() ? "empty" : "done";
                case "account" -> client.execute(Account.read(Long.parseLong(row.get("id")))) == null ? "empty" : "done";
                case "state" -> state(Optional.ofNullable(client.execute(OrderRecord.read("shop", row.get("number")))));
                default -> {
                    final Outcome outcome = client.execute(call(row).scope("shop"));
                    if (outcome.order() != null && !outcome.isDryRun()) {
                        final String number = row.getOrDefault("order_number", row.get("number"));
                        assertEquals(client.execute(OrderRecord.read("shop", number)).kept(), outcome.order().kept());
                    }
                    yield (outcome.status() + " " + outcome.reason()).toLowerCase(Locale.ROOT);
                }
            };
        } catch (final UnansweredException e) {
            return "error " + e.getMessage();
        }
    }

    /** Takes the method for wallets where there is one. */
    private String byStarter(final Map<String, String> row, final Executor within) {
        final String number = row.get("number");
        final String order = row.get("order_number");
        final Amount amount = Amount.minor(Long.parseLong(row.getOrDefault("amount", "0")));
        final boolean isPlain = Stream.of("attempt", "capture", "by_channel", "dry_run").noneMatch(row::containsKey)
            && !"1".equals(row.get("payee"));
        switch (isPlain ? row.get("op") : "other") {
            case "list" -> {
                return wallets.orders(list(row)).orders().isEmpty() ? "empty" : "done";
            }
            case "account" -> {
                return byClient(row);
            }
            case "state" -> {
                return state(wallets.findOrder(number));
            }
            case "pay_order" -> within.execute(() -> wallets.payByRule(number, buyer, shop, amount, "tenth"));
            case "refund_order" -> within.execute(() -> {
                if (row.containsKey("fees")) {
                    wallets.refund(number, order, buyer, Share.of(shop, amount));
                } else if (row.containsKey("amount")) {
                    wallets.refundWithFees(number, order, buyer, amount);
                } else {
                    wallets.refundAll(number, order, buyer);
                }
            });
            case "cancel_order" -> wallets.cancelPayment(number);
            default -> {
                try {
                    within.execute(() -> wallets.execute(call(row)));
                } catch (final WalletDeclinedException e) { // the table counts on its trace, which a transaction does not leave
                    assertEquals(e.reason(), assertThrows(WalletDeclinedException.class, () -> wallets.execute(call(row))).reason());
                    throw e;
                }
            }
        }
        return "done";
    }

    private static String state(final Optional<OrderRecord> order) {
        return order.map(found -> found.state().name().toLowerCase(Locale.ROOT)).orElse("none");
    }

    private static OrderList list(final Map<String, String> row) {
        return OrderList.of(Long.parseLong(row.get("id"))).state(OrderState.valueOf(row.get("state").toUpperCase(Locale.ROOT)));
    }

    private static OrderCommand call(final Map<String, String> row) {
        final String number = row.get("number");
        final String order = row.get("order_number");
        final OrderCommand call = switch (row.get("op")) {
            case "pay_order" -> OrderCommand.pay(number, Long.parseLong(row.get("payer")), Long.parseLong(row.get("payee")), 0);
            case "capture_order" -> OrderCommand.capture(order, number);
            case "raise_order" -> OrderCommand.raise(order, number, 0);
            case "refund_order" -> OrderCommand.refund(order, number);
            case "cancel_order" -> OrderCommand.cancel(number);
            case "fail_order" -> OrderCommand.fail(number);
            case "fail_refund" -> OrderCommand.failRefund(order, number);
            case "dispute_order" -> OrderCommand.dispute(order, number);
            default -> row.get("outcome").equals("won") ? OrderCommand.winDispute(order, number) : OrderCommand.loseDispute(order, number);
        };
        row.forEach((member, value) -> {
            switch (member) {
                case "amount" -> call.amount(Long.parseLong(value));
                case "attempt" -> call.attempt(Integer.parseInt(value));
                case "rule" -> call.rule(value);
                case "capture" -> call.authorize(0);
                case "final" -> call.notFinal();
                case "fees" -> call.keepFees();
                case "despite_refunds" -> call.despiteRefunds();
                case "by_channel" -> call.byChannel();
                case "includes_fees" -> call.includesFees();
                case "dry_run" -> call.dryRun();
                default -> assertTrue(member.matches("op|scope|(order_)?number|paye[re]|outcome"), member);
            }
        });
        return call;
    }

    /** Only the first application has the database, because each closes it. */
    private AnnotationConfigApplicationContext start(final String... more) {
        return SecuredClusterTest.start(spring == null ? pool : null, node.tcp(), key, certificate, more);
    }
}
