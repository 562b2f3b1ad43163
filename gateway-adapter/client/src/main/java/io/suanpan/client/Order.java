package io.suanpan.client;

import io.suanpan.client.wire.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * Payment or refund between owners, whose accounts can be in different {@link Clusters}. Not thread-safe.
 *
 * <pre>{@code
 * Order.payment("ORDER-1").ledger(156).code(1).payer("alice", 20040001).payee("shop", 20010001, 10_000).rule("standard")
 * Order.refund("REFUND-1", "ORDER-1").payer("alice", 20040001).amount(3_000)
 * }</pre>
 *
 * <p>A refund without payees and amount gives back all that is left, with the fees.
 */
public final class Order {
    /** The coordinator has little room for the text of a branch. */
    private static final int MAX_PAYEES = 10;

    final String number;
    /** Number of the payment that a refund gives back; null = this is a payment. */
    final String paymentNumber;
    final List<Party> payees = new ArrayList<>();
    Party payer;
    int ledger;
    int code;
    String rule;
    long amount;
    /** Whether this refund ends its payment for ever. It has that number, and nothing else. */
    boolean isCancellation;

    private Order(final String number, final String paymentNumber) {
        this.number = checked("number", number);
        this.paymentNumber = paymentNumber;
    }

    /**
     * Begins a payment. It needs a ledger, a code, a payer and a payee.
     *
     * @param number your order number: 1 to 100 bytes, and the same in every retry
     */
    public static Order payment(final String number) {
        return new Order(number, null);
    }

    /** Begins a refund with a number of its own. It needs the payer of the payment. */
    public static Order refund(final String number, final String paymentNumber) {
        return new Order(number, checked("paymentNumber", paymentNumber));
    }

    static Order cancellation(final String number) {
        final Order order = new Order(number, number);
        order.isCancellation = true;
        return order;
    }

    static String checked(final String name, final String text) {
        Layout.utf8(name, text == null ? "" : text, 1, Layout.REFERENCE_BYTES);
        return text;
    }

    /** Sets the currency of a payment, such as 156 for CNY. A refund has that of its payment. */
    public Order ledger(final int value) {
        ledger = value;
        return this;
    }

    /** Sets the kind of a payment: 1 to 65,535. A refund has that of its payment. */
    public Order code(final int value) {
        code = (int) Layout.inRange("code", value, 1, 0xFFFF);
        return this;
    }

    /** Sets the account that pays, or that has paid the payment of a refund. Its owner decides in which cluster it is. */
    public Order payer(final String owner, final long accountId) {
        payer = new Party(owner, accountId, 0);
        return this;
    }

    /** Adds one of up to 10 accounts that receive an amount. In a refund the account gives the amount back, and the fees stay. */
    public Order payee(final String owner, final long accountId, final long value) {
        Layout.inRange("payees: their number", payees.size() + 1L, 1, MAX_PAYEES);
        payees.add(new Party(owner, accountId, Layout.inRange("amount", value, 1, Long.MAX_VALUE)));
        return this;
    }

    /** Takes the fees of a rule out of a payment with one payee. The rule and its accounts are those of the payee's cluster. */
    public Order rule(final String name) {
        Rule.key(name);
        rule = name;
        return this;
    }

    /** Sets the amount of a refund of a payment with one payee. The same share of each fee comes back. */
    public Order amount(final long value) {
        amount = Layout.inRange("amount", value, 1, Long.MAX_VALUE);
        return this;
    }

    boolean isRefund() {
        return paymentNumber != null;
    }

    void check() {
        require(payer != null, "payer: is missing");
        if (isRefund()) {
            require(rule == null, "rule: is not a field of a refund");
            require(amount == 0 || payees.isEmpty(), "amount: cannot be combined with payees");
        } else {
            require(ledger != 0 && code != 0, "ledger, code: a payment needs both");
            require(!payees.isEmpty(), "payee: is missing");
            require(rule == null || payees.size() == 1, "rule: needs a payment with one payee");
            require(amount == 0, "amount: a payment has it with each payee");
        }
    }

    /** Hash of the content, by which a repeat is told from another order with the same number. Stored in ledgers: never change it. */
    long fingerprint() {
        if (isCancellation) {
            return 0;
        }
        final StringJoiner text = new StringJoiner("\n").add(payer.toString());
        text.add(isRefund() ? paymentNumber + "\t" + amount : ledger + "\t" + code + "\t" + (rule == null ? "" : rule));
        payees.forEach(payee -> text.add(payee.toString()));
        return DerivedIds.of("crossing content", text.toString(), 1).getLeastSignificantBits();
    }

    private static void require(final boolean holds, final String rule) {
        if (!holds) {
            throw new IllegalArgumentException(rule);
        }
    }

    /** Account of an owner, with its amount in an order. */
    static final class Party {
        final String owner;
        final long accountId;
        final long amount;

        Party(final String owner, final long accountId, final long amount) {
            this.owner = checked("owner", owner);
            this.accountId = Layout.inRange("accountId", accountId, 1, Long.MAX_VALUE);
            this.amount = amount;
            if (Bridges.isReserved(accountId)) {
                throw new IllegalArgumentException("accountId: " + accountId + " is reserved for the bridges between shards");
            }
        }

        @Override
        public String toString() {
            return owner + "\t" + accountId + "\t" + amount;
        }
    }
}
