package com.example.wallet;

import io.suanpan.spring.Amount;
import io.suanpan.spring.Share;
import io.suanpan.spring.Wallet;
import io.suanpan.spring.WalletBalance;
import io.suanpan.spring.WalletOperations;
import io.suanpan.spring.WalletStatement;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * All code that moves money. Each method can be repeated with the same number, and moves the money once. In a
 * transaction the money moves only if the rows are committed too.
 */
@Service
public class WalletService {
    private static final int FEE_PER_THOUSAND = 6;
    private static final int PAGE_LINES = 6;

    private final WalletOperations wallets;
    private final JdbcClient database;
    private final Wallet customer;
    private final Wallet shop;
    private final Wallet fees;

    /** Paid or refunded order. Amounts are in fen. */
    public record Order(String number, String title, long price, long fee, String state) {}

    /** Pending, paid or rejected withdrawal. The amount is in yuan. */
    public record Withdrawal(String number, BigDecimal amount, String state) {}

    WalletService(final WalletOperations wallets, final JdbcClient database) {
        this.wallets = wallets;
        this.database = database;
        customer = wallets.open("mei", Wallet.USER, "CNY");
        shop = wallets.open("tea shop", Wallet.MERCHANT, "CNY");
        fees = wallets.open("platform", Wallet.FEES, "CNY");
    }

    /** Adds money. A real application calls this when its payment channel confirms the top-up. */
    public void topUp(final String number, final BigDecimal amount) {
        wallets.credit(number, customer, Amount.of(amount));
    }

    @Transactional
    public void pay(final String number, final Product product) {
        final long fee = product.price * FEE_PER_THOUSAND / 1_000;
        if (!wallets.pay(number, customer, shares(product.price, fee)).isRepeat()) {
            database.sql("INSERT INTO orders (number, title, price, fee, state) VALUES (?, ?, ?, ?, 'paid')")
                .params(number, product.title, product.price, fee).update();
        }
    }

    /** Refunds a whole order. It has only one refund, so the refund uses the order's number. */
    @Transactional
    public void refund(final String number) {
        final Order order = database.sql("SELECT * FROM orders WHERE number = ?").param(number).query(Order.class).optional()
            .orElseThrow(() -> new IllegalArgumentException("number: no such order"));
        wallets.refund(number, number, customer, shares(order.price(), order.fee()));
        database.sql("UPDATE orders SET state = 'refunded' WHERE number = ?").param(number).update();
    }

    /** Freezes the amount until the bank answers. */
    @Transactional
    public void withdraw(final String number, final BigDecimal amount) {
        if (!wallets.freeze(number, customer, Amount.of(amount)).isRepeat()) {
            database.sql("INSERT INTO withdrawals (number, amount, state) VALUES (?, ?, 'pending')").params(number, amount).update();
        }
    }

    /** Books the bank's answer. The lock on the row ensures that a withdrawal is paid or rejected, never both. */
    @Transactional
    public void finishWithdrawal(final String number, final boolean isPaid) {
        final Withdrawal withdrawal = database.sql("SELECT * FROM withdrawals WHERE number = ? FOR UPDATE").param(number)
            .query(Withdrawal.class).optional().orElseThrow(() -> new IllegalArgumentException("number: no such withdrawal"));
        final String state = isPaid ? "paid" : "rejected";
        if (!List.of("pending", state).contains(withdrawal.state())) {
            throw new IllegalArgumentException("number: this withdrawal is already " + withdrawal.state());
        }
        if (isPaid) {
            wallets.takeFrozen(number, customer, Amount.of(withdrawal.amount()));
        } else {
            wallets.unfreeze(number, customer, Amount.of(withdrawal.amount()));
        }
        database.sql("UPDATE withdrawals SET state = ? WHERE number = ?").params(state, number).update();
    }

    public Map<String, WalletBalance> balances() {
        return Map.of("customer", wallets.balance(customer), "shop", wallets.balance(shop), "fees", wallets.balance(fees));
    }

    public WalletStatement statement(final long cursor) {
        return wallets.statement(customer, cursor, PAGE_LINES);
    }

    public List<Order> orders() {
        return database.sql("SELECT * FROM orders ORDER BY id DESC LIMIT 20").query(Order.class).list();
    }

    public List<Withdrawal> withdrawals() {
        return database.sql("SELECT * FROM withdrawals ORDER BY state <> 'pending', id DESC LIMIT 20").query(Withdrawal.class).list();
    }

    private Share[] shares(final long price, final long fee) {
        return new Share[] {Share.of(shop, Amount.minor(price - fee)), Share.of(fees, Amount.minor(fee))};
    }
}
