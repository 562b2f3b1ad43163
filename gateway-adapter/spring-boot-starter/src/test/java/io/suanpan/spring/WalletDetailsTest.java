package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Reason;
import io.suanpan.client.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Fees, whole refunds, and what declines, statements and accounts tell. */
class WalletDetailsTest extends WalletFixture {
    @Test
    void shouldNameWalletAmountAndWhatWasAvailable() {
        assertSays("pay A was declined: exceeds_credits; wallet 7 (2004, CNY), amount 1.20, available 1.00",
            () -> wallets.pay("A", user, share(shop, 90), share(fees, 30)));
        pay("A", 90);
        wallets.debit("payout", shop, Amount.minor(85));
        assertSays("refund R was declined: exceeds_credits; wallet 商店 (2002, CNY), amount 0.10, available 0.05",
            () -> wallets.refund("R", "A", user, share(shop, 10)));
        assertSays("refund R was declined: exceeds_credits; wallet 商店 (2002, CNY), amount 0.90, available 0.05",
            () -> wallets.refundAll("R", "A", user));
        assertSays("refund R was declined: exceeds_original_amount; wallet 商店 (2002, CNY), amount 0.91, available 0.90",
            () -> wallets.refund("R", "A", user, share(shop, 91)));
        ledger.client().execute(Command.freeze(fees.accountId(), Command.Side.CREDIT));
        assertSays("pay B was declined: credit_account_frozen; wallet platform (4001, CNY), amount 0.02",
            () -> wallets.pay("B", user, share(shop, 1), share(fees, 2)));
    }

    @Test
    void shouldShowTheOtherPartyAndNoFeeToTheBuyer() {
        setRule();
        wallets.pay("A", user, share(fees, 1), share(shop, 19));
        wallets.payByRule("B", user, shop, Amount.minor(50), "standard");
        wallets.refundAll("R", "A", user);
        assertEquals(List.of("refund 20 50 商店", "pay -50 30 商店", "pay -20 80 商店", "credit 100 100 outside"), lines(user));
        assertEquals(List.of("refund -19 45 7", "fee -5 64 platform", "pay 50 69 7", "pay 19 19 7"), lines(shop));
    }

    @Test
    void shouldCallEachPostingByItsStep() {
        setRule();
        wallets.payByRule("A", user, shop, Amount.minor(100), "standard");
        assertStep(OrderCommand.dispute("A", "D").fee(15, fees.accountId()), "dispute 100", "dispute -100 7, fee -15 platform");
        assertStep(OrderCommand.winDispute("A", "D").returnFee(), "dispute_won -100", "dispute_won 100 7, fee 15 platform");
        assertStep(OrderCommand.refund("A", "R").amount(20), "refund 20", "fee 2 platform, refund -20 7");
        assertStep(OrderCommand.failRefund("A", "R"), "refund_failed -20", "fee -2 platform, refund_failed 20 7");
        assertStep(OrderCommand.reverse("A", "V").amount(30), "reversal 30", "fee 3 platform, reversal -30 7");
        assertStep(OrderCommand.cancel("A"), "cancellation 70", "cancellation -70 7, fee 7 platform");
        assertStep(OrderCommand.failCancellation("A"), "refund_failed -70", "fee -7 platform, refund_failed 70 7");

        ledger.client().execute(Command.setRule("top", Fee.to(fees.accountId(), 2).ratePpm(100_000).onTop()));
        wallets.execute(OrderCommand.pay("B", user.accountId(), shop.accountId(), 20).rule("top").authorize(0));
        assertStep(OrderCommand.capture("B", "C"), "pay -22", "pay 20 7");
        assertStep(OrderCommand.failCapture("B", "C"), "capture_failed 22", "capture_failed -20 7");
    }

    @Test
    void shouldGiveOwnersToNewAndOldAccounts() {
        final Wallet wallet = wallets.open("名".repeat(33), Wallet.USER, "CNY");
        assertEquals("名".repeat(20) + "…", ledger.client().execute(Subject.account(wallet.frozenAccountId()).readOwner()));
        ledger.client().execute(Subject.account(user.accountId()).setOwner(""));
        ledger.client().execute(Subject.account(user.frozenAccountId()).setOwner("by an operator"));
        new LedgerWallets(ledger.client(), null, counters).open("7", Wallet.USER, "CNY");
        assertEquals("7", ledger.client().execute(Subject.account(user.accountId()).readOwner()));
        assertEquals("by an operator", ledger.client().execute(Subject.account(user.frozenAccountId()).readOwner()));
    }

    @Test
    void shouldTakeAndGiveBackFees() {
        payAndRefund(Runnable::run);
    }

    @Test
    void shouldTakeAndGiveBackFeesInTransactions() {
        try (HikariDataSource pool = pool(h2())) {
            final JdbcTemplate jdbc = new JdbcTemplate(pool);
            jdbc.execute("CREATE TABLE wallet (id VARCHAR PRIMARY KEY, balance INT, frozen INT, suanpan_version BIGINT)");
            jdbc.execute("INSERT INTO wallet (id) VALUES ('platform')");
            final SuanpanProperties properties = new SuanpanProperties();
            properties.setRows(List.of(new SuanpanProperties.Rows()));
            properties.getRows().get(0).setTable("wallet");
            properties.getRows().get(0).setCurrency("CNY");
            properties.getRows().get(0).setKind(Wallet.FEES);
            final Outbox outbox = new Outbox(network.client, pool, properties, counters, System::currentTimeMillis);
            wallets = new LedgerWallets(network.client, outbox, counters);
            final TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
            payAndRefund(call -> {
                final long before = wallets.balance(shop).balance();
                OutboxTest.rollBack(transaction, call);
                assertEquals(before, wallets.balance(shop).available());
                transaction.executeWithoutResult(status -> call.run());
                outbox.sweep();
                assertEquals(ledger.balance(fees.accountId()), jdbc.queryForObject("SELECT balance FROM wallet", Long.class));
            });
        }
    }

    private void payAndRefund(final Consumer<Runnable> way) {
        assertDeclined(Reason.RULE_NOT_FOUND, () -> way.accept(() -> wallets.payByRule("A", user, shop, Amount.minor(80), "standard")));
        setRule();
        assertSays("pay A was declined: exceeds_credits; wallet 7 (2004, CNY), amount 1.01, available 1.00",
            () -> way.accept(() -> wallets.payByRule("A", user, shop, Amount.minor(101), "standard")));
        for (int round = 0; round < 2; round++) {
            way.accept(() -> assertEquals(20, wallets.payByRule("A", user, shop, Amount.minor(80), "standard").balance()));
        }
        assertMoney(20, 72);
        assertThrows(NumberReusedException.class, () -> way.accept(() -> pay("A", 80)));
        way.accept(() -> assertEquals(50, wallets.refundWithFees("R", "A", user, Amount.minor(30)).balance()));
        assertMoney(50, 45);
        way.accept(() -> assertEquals(100, wallets.refundAll("S", "A", user).balance()));
        way.accept(() -> assertTrue(wallets.refundAll("S", "A", user).isRepeat()));
        assertDeclined(Reason.EXCEEDS_ORIGINAL_AMOUNT, () -> way.accept(() -> wallets.refundAll("nothing is left", "A", user)));
        way.accept(() -> wallets.pay("B", user, share(shop, 9), share(fees, 1)));
        assertThrows(IllegalArgumentException.class, () -> way.accept(() -> wallets.refundWithFees("T", "B", user, Amount.minor(1))));
        way.accept(() -> wallets.refundAll("T", "B", user));
        way.accept(() -> wallets.debit("C", user, Amount.minor(7)));
        way.accept(() -> wallets.refundAll("U", "C", user));
        assertDeclined(Reason.ORIGINAL_NOT_FOUND, () -> way.accept(() -> wallets.refundAll("V", "none", user)));
        assertMoney(100, 0);
        ledger.assertAvailable(fees.accountId(), 0);
    }

    /** Checks the new lines of both statements. Those of the shop are sorted. */
    private void assertStep(final OrderCommand call, final String ofUser, final String ofShop) {
        final int[] before = {lines(user).size(), lines(shop).size()};
        wallets.execute(call);
        assertEquals(ofUser, wallets.statement(user, 0, lines(user).size() - before[0]).lines().stream()
            .map(line -> line.operation() + " " + line.amount()).collect(Collectors.joining(", ")));
        assertEquals(ofShop, wallets.statement(shop, 0, lines(shop).size() - before[1]).lines().stream()
            .map(line -> line.operation() + " " + line.amount() + " " + line.otherOwner()).sorted().collect(Collectors.joining(", ")));
    }

    private void setRule() {
        ledger.client().execute(Command.setRule("standard", Fee.to(fees.accountId(), 2).ratePpm(100_000)));
    }

    private List<String> lines(final Wallet wallet) {
        final List<String> lines = new ArrayList<>();
        long cursor = 0;
        do {
            final WalletStatement page = wallets.statement(wallet, cursor, 1);
            page.lines()
                .forEach(line -> lines.add(line.operation() + " " + line.amount() + " " + line.balance() + " " + line.otherOwner()));
            cursor = page.next();
        } while (cursor != 0);
        return lines;
    }

    private static void assertSays(final String message, final Executable call) {
        assertEquals(message, assertThrows(WalletDeclinedException.class, call).getMessage());
    }
}
