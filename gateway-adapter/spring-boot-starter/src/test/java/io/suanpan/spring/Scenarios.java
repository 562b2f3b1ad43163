package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.Account;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderList;
import io.suanpan.client.OrderName;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.OrderState;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.UnansweredException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs {@code clients/scenarios.table} through the Java client and the starter of a subclass. */
abstract class Scenarios {
    static final Path TOP = Path.of("../..").toAbsolutePath().normalize();

    final HikariDataSource pool = WalletFixture.pool(WalletFixture.h2());
    WalletOperations wallets;
    SuanpanClient client;

    private final TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
    private Wallet buyer;
    private Wallet shop;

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

    /** False = the rows that a restricted key may not send are left out. */
    boolean hasRestrictedKey() {
        return true;
    }

    void run(final String name, final Function<Map<String, String>, String> caller) throws IOException {
        String number = null;
        for (final String line : Files.readAllLines(TOP.resolve("clients/scenarios.table"))) {
            final List<String> cells = List.of(line.split(" +", -1));
            if (line.startsWith("scenario")) {
                number = name + " " + cells.get(1);
                buyer = wallets.open(number, Wallet.USER, "CNY");
                shop = wallets.open(number, Wallet.MERCHANT, "CNY");
                wallets.credit(number + " top-up", buyer, Amount.minor(1_000));
            } else if (line.matches("\\w.*") && (hasRestrictedKey() || !"forbidden".equals(cells.get(3)))) {
                final String outcome = caller.apply(members(number, cells)).replaceAll("succeeded .*", "done").replace("declined ", "")
                    .replaceAll("unknown (exists_with|previous_attempt|attempt_replaced|channel_number).*", "taken")
                    .replaceAll("(not_applied|error) .*out_of_bounds.*", "forbidden");
                assertEquals(cells.subList(3, 7), List.of(outcome, caller.apply(Map.of("op", "state", "scope", "shop", "number", number)),
                    Long.toString(wallets.balance(buyer).available()), Long.toString(wallets.balance(shop).available())),
                    number + ": " + line);
            }
        }
    }

    private Map<String, String> members(final String number, final List<String> cells) {
        final Map<String, String> row = new HashMap<>(Map.of("op", cells.get(0), "scope", "shop", "number", number));
        if (!"-".equals(cells.get(1))) {
            row.putAll(Map.of("order_number", number, "number", number + " " + cells.get(1)));
        } else if ("pay_order".equals(cells.get(0))) {
            row.putAll(Map.of("payer", Long.toString(buyer.accountId()), "payee", Long.toString(shop.accountId()), "rule", "tenth"));
        } else if ("list".equals(cells.get(0))) {
            row.put("id", Long.toString(shop.accountId()));
        }
        Pattern.compile("(\\w+)=(\\w+)").matcher(cells.get(2)).results().forEach(member -> row.put(member.group(1), member.group(2)));
        if (row.containsKey("channel_number")) {
            row.put("channel", Long.toString(buyer.accountId()));
        }
        if ("release_order".equals(cells.get(0))) {
            row.put("payee", Long.toString(shop.accountId()));
        }
        return row;
    }

    private String byClient(final Map<String, String> row) {
        try {
            return switch (row.get("op")) {
                case "list" -> client.execute(list(row)).orders().isEmpty() ? "empty" : "done";
                case "account" -> client.execute(Account.read(Long.parseLong(row.get("id")))) == null ? "empty" : "done";
                case "find" -> {
                    final OrderName name = client.execute(OrderName.find(Long.parseLong(row.get("channel")), row.get("channel_number")));
                    yield name == null ? "empty" : client.execute(name.read()).number().equals(row.get("number")) ? "done" : "other";
                }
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
        final boolean isPlain = Stream.of("attempt", "capture", "by_channel", "dry_run", "channel").noneMatch(row::containsKey)
            && !"1".equals(row.get("payee"));
        switch (isPlain || row.get("op").equals("find") ? row.get("op") : "other") {
            case "list" -> {
                return wallets.orders(list(row)).orders().isEmpty() ? "empty" : "done";
            }
            case "account", "find" -> {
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
            case "fail_capture" -> OrderCommand.failCapture(order, number);
            case "fail_cancellation" -> OrderCommand.failCancellation(number);
            case "reverse_order" -> OrderCommand.reverse(order, number);
            case "release_order" -> OrderCommand.release(order, number, Long.parseLong(row.get("payee")));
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
                case "includes_fees" -> call.includesFees(Boolean.parseBoolean(value));
                case "channel_number" -> call.channel(Long.parseLong(row.get("channel")), value);
                case "dry_run" -> call.dryRun();
                default -> assertTrue(member.matches("op|scope|(order_)?number|paye[re]|outcome|channel"), member);
            }
        });
        return call;
    }
}
