package io.suanpan.spring;

import io.suanpan.client.DerivedIds;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Currency;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.Stream;

/** One call that moves money between a wallet and its shares. Each share is one leg. Immutable. */
final class Movement {
    static final int RESERVATION_CODE = 15;
    private static final int MAX_SHARES = 100;
    private static final int MAX_TEXT_BYTES = 100;

    /** Operation with its transfer code. Ids and outbox rows contain these names, so they must never change. */
    enum Kind {
        CREDIT("credit", 4),
        PAY("pay", 1),
        REFUND("refund", 0),
        FREEZE("freeze", 13),
        UNFREEZE("unfreeze", 14),
        TAKE_FROZEN("take_frozen", 11);

        final String text;
        final int code;

        Kind(final String text, final int code) {
            this.text = text;
            this.code = code;
        }

        UUID id(final String number, final int attempt) {
            return DerivedIds.of("wallet " + text, number, attempt);
        }
    }

    final Kind kind;
    final String number;
    /** Number of the payment that a refund gives back; otherwise the same as the number. */
    final String paymentNumber;
    final Wallet wallet;
    final List<Share> shares;

    Movement(final Kind kind, final String number, final String paymentNumber, final Wallet wallet, final Share... shares) {
        this.kind = kind;
        this.number = checked("number", number);
        this.paymentNumber = checked("paymentNumber", paymentNumber);
        this.wallet = wallet;
        this.shares = Arrays.asList(shares.clone());
        if (shares.length < 1 || shares.length > MAX_SHARES) {
            throw new IllegalArgumentException("shares: must be 1 to " + MAX_SHARES + ", are " + shares.length);
        }
        final Set<Wallet> seen = new HashSet<>();
        for (final Share share : shares) {
            if (!share.wallet.currency().equals(wallet.currency())) {
                throw new IllegalArgumentException("shares: must be in " + wallet.currency() + ", but one is for " + share.wallet);
            }
            if (!seen.add(share.wallet) || from(share) == to(share)) {
                throw new IllegalArgumentException("shares: each wallet can take part only once, but " + share.wallet + " is there twice");
            }
        }
    }

    /** Checks a text that becomes part of an id. UTF-8 would turn all broken surrogates into the same byte. */
    static String checked(final String field, final String text) {
        if (text == null || text.isEmpty() || text.getBytes(StandardCharsets.UTF_8).length > MAX_TEXT_BYTES
            || text.codePoints().anyMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE)) {
            throw new IllegalArgumentException(field + ": must be 1 to " + MAX_TEXT_BYTES + " bytes of UTF-8 without control characters");
        }
        return text;
    }

    /** Debit account of a leg. */
    long from(final Share share) {
        if (kind == Kind.UNFREEZE || kind == Kind.TAKE_FROZEN) {
            return wallet.frozenAccountId();
        }
        return isIncoming() ? share.wallet.accountId() : wallet.accountId();
    }

    /** Credit account of a leg. */
    long to(final Share share) {
        if (kind == Kind.FREEZE) {
            return wallet.frozenAccountId();
        }
        return isIncoming() ? wallet.accountId() : share.wallet.accountId();
    }

    /** Adds the effect of this movement to a balance in which its money is already reserved. */
    WalletBalance forecast(final WalletBalance now) {
        final long change = change(wallet.accountId());
        return new WalletBalance(now.balance() + change, now.available() + Math.max(0, change),
            now.frozen() + change(wallet.frozenAccountId()), now.version());
    }

    /** Key of the outbox row. A payment shares it with its refunds, so that transactions check the refundable amount in turn. */
    UUID lock() {
        return (kind == Kind.REFUND ? Kind.PAY : kind).id(paymentNumber, 1);
    }

    /** Text for the outbox: one line for the call and one for each share, with tabs between the fields. */
    String encode() {
        final StringJoiner lines = new StringJoiner("\n");
        lines.add(String.join("\t", kind.name(), number, paymentNumber, wallet.owner(), Integer.toString(wallet.kind()),
            wallet.currency().getCurrencyCode()));
        shares.forEach(share -> lines.add(share.wallet.owner() + "\t" + share.wallet.kind() + "\t" + share.amount));
        return lines.toString();
    }

    static Movement decode(final String text) {
        final String[] lines = text.split("\n", -1);
        final String[] call = lines[0].split("\t", -1);
        final Currency currency = Currency.getInstance(call[5]);
        final Share[] shares = Stream.of(lines).skip(1).map(line -> line.split("\t", -1))
            .map(share -> new Share(new Wallet(share[0], Integer.parseInt(share[1]), currency), Long.parseLong(share[2])))
            .toArray(Share[]::new);
        return new Movement(Kind.valueOf(call[0]), call[1], call[2], new Wallet(call[3], Integer.parseInt(call[4]), currency), shares);
    }

    @Override
    public String toString() {
        return kind.text + " " + number;
    }

    private boolean isIncoming() {
        return kind == Kind.CREDIT || kind == Kind.REFUND;
    }

    private long change(final long accountId) {
        long change = 0;
        for (final Share share : shares) {
            change += to(share) == accountId ? share.amount : 0;
            change -= from(share) == accountId ? share.amount : 0;
        }
        return change;
    }
}
