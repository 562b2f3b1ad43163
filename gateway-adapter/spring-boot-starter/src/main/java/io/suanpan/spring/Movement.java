package io.suanpan.spring;

import io.suanpan.client.DerivedIds;
import java.io.UnsupportedEncodingException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.Currency;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One call that moves money between a wallet and its shares. Each share is one leg. Immutable. */
final class Movement {
    static final int RESERVATION_CODE = 15;
    /** Amount of a refund with fees that gives back all that is left. */
    static final long ALL = -1;
    /** Start of a text whose fields are URL-encoded. Release 0a681893 leaves such a row to newer instances. */
    private static final String ENCODED = "%";
    /** Start of a first line with a scope and its rule. Releases without scopes leave such a row to newer instances. */
    private static final String SCOPED = "@";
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

        UUID id(final String scope, final String number, final int attempt) {
            return id(scope == null ? number : number + "\n" + scope, attempt);
        }
    }

    final Kind kind;
    final String number;
    /** Number of the payment that a refund gives back; otherwise the same as the number. */
    final String paymentNumber;
    final Wallet wallet;
    final List<Share> shares;
    /** Fee rule of a payment; null = none. */
    final String rule;
    /** Whether this refund also gives back the other legs of its payment. Its one share then only carries the amount. */
    final boolean withFees;
    final Scope scope;

    Movement(final Kind kind, final String number, final String paymentNumber, final Wallet wallet, final Share... shares) {
        this(kind, number, paymentNumber, null, false, wallet, shares);
    }

    Movement(final Kind kind, final String number, final String paymentNumber, final String rule, final boolean withFees,
        final Wallet wallet, final Share... shares) {
        this.scope = Scope.NONE;
        this.rule = rule;
        this.withFees = withFees;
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

    private Movement(final Movement other, final Scope scope) {
        this.scope = scope;
        this.rule = other.rule;
        this.withFees = other.withFees;
        this.kind = other.kind;
        this.number = other.number;
        this.paymentNumber = other.paymentNumber;
        this.wallet = other.wallet;
        this.shares = other.shares;
    }

    /** The same movement in a scope. Frozen money has none. */
    Movement in(final Scope value) {
        return kind == Kind.FREEZE || isThaw() ? this : new Movement(this, value);
    }

    /** Checks a text that becomes part of an id. UTF-8 would turn all broken surrogates into the same byte. */
    static String checked(final String field, final String text) {
        if (text == null || text.isEmpty() || text.getBytes(StandardCharsets.UTF_8).length > MAX_TEXT_BYTES
            || text.codePoints().anyMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE)) {
            throw new IllegalArgumentException(field + ": must be 1 to " + MAX_TEXT_BYTES + " bytes of UTF-8 without control characters");
        }
        return text;
    }

    /** Whether every character set keeps a text, and no character set has damaged it. */
    static boolean isPlain(final String text) {
        return text.chars().allMatch(c -> c <= '~' && c != '?');
    }

    /** Sum that legs take from an account, at most 2^63-1. */
    static long taken(final List<Leg> legs, final long accountId) {
        return legs.stream().filter(leg -> leg.from == accountId).mapToLong(leg -> leg.amount)
            .reduce(0, (sum, amount) -> sum + amount < 0 ? Long.MAX_VALUE : sum + amount);
    }

    /** Whether only the ledger knows all legs. */
    boolean isLedgerPriced() {
        return rule != null || withFees;
    }

    /** Whether it takes money from the frozen amount. */
    boolean isThaw() {
        return kind == Kind.UNFREEZE || kind == Kind.TAKE_FROZEN;
    }

    /** Sum of the shares, at most 2^63-1; or {@link #ALL}. */
    long amount() {
        return shares.stream().mapToLong(share -> share.amount).reduce((sum, amount) -> sum + amount < 0 ? Long.MAX_VALUE : sum + amount)
            .orElse(0);
    }

    /** One leg for each share. */
    List<Leg> legs() {
        return shares.stream().map(share -> new Leg(from(share), to(share), share.amount)).collect(Collectors.toList());
    }

    /** Legs that an order has: those with money, or else the first. */
    List<Leg> parts() {
        final List<Leg> parts = legs().stream().filter(leg -> leg.amount > 0).collect(Collectors.toList());
        return parts.isEmpty() ? legs().subList(0, 1) : parts;
    }

    /** Wallet with one of the accounts of the legs. */
    Wallet owner(final long accountId) {
        return shares.stream().map(share -> share.wallet).filter(other -> other.accountId() == accountId).findFirst().orElse(wallet);
    }

    /** Debit account of a leg. */
    long from(final Share share) {
        if (isThaw()) {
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
        return forecast(now, legs());
    }

    WalletBalance forecast(final WalletBalance now, final List<Leg> legs) {
        final long change = change(legs, wallet.accountId());
        return new WalletBalance(now.balance() + change, now.available() + Math.max(0, change),
            now.frozen() + change(legs, wallet.frozenAccountId()), now.version());
    }

    /** Key of the outbox row. A payment shares it with its refunds, so that transactions check the refundable amount in turn. */
    UUID lock() {
        return (kind == Kind.REFUND ? Kind.PAY : kind).id(paymentNumber, 1);
    }

    /** User data of its reservations. Applications with other scopes have other outboxes, and must not take them for dead. */
    UUID mark() {
        return (kind == Kind.REFUND ? Kind.PAY : kind).id(scope.name, paymentNumber, 1);
    }

    /** Text for the outbox, in ASCII: one line for the call and one for each share, with tabs between the fields. */
    String encode() {
        if (scope.name != null) {
            return SCOPED + convert(scope.name, true) + (scope.rule == null ? "" : "\t" + convert(scope.rule, true)) + "\n"
                + in(Scope.NONE).encode();
        }
        final String plain = encode(UnaryOperator.identity());
        return isPlain(plain) && !isLedgerPriced() ? plain : ENCODED + encode(text -> convert(text, true));
    }

    static Movement decode(final String text) {
        if (text.startsWith(SCOPED)) {
            final int end = text.indexOf('\n');
            final String[] names = text.substring(1, end).split("\t", -1);
            final Scope scope = new Scope(convert(names[0], false), names.length > 1 ? convert(names[1], false) : null);
            return decode(text.substring(end + 1)).in(scope);
        }
        final boolean isEncoded = text.startsWith(ENCODED);
        final List<String[]> lines = Stream.of(text.substring(isEncoded ? 1 : 0).split("\n", -1))
            .map(line -> Stream.of(line.split("\t", -1)).map(field -> isEncoded ? convert(field, false) : field).toArray(String[]::new))
            .collect(Collectors.toList());
        final String[] call = lines.get(0);
        final Kind kind = Kind.valueOf(call[0]);
        final Currency currency = Currency.getInstance(call[5]);
        final boolean isPriced = call.length > 6;
        final Wallet wallet = new Wallet(call[3], Integer.parseInt(call[4]), currency);
        final Set<Wallet> seen = new HashSet<>(Collections.singleton(wallet));
        final Share[] shares = new Share[lines.size() - 1];
        for (int i = 0; i < shares.length; i++) {
            final String[] share = lines.get(i + 1);
            final Wallet named = new Wallet(share[0], Integer.parseInt(share[1]), currency);
            // A character set can turn two owners into the same text. Then only the reservation knows the account.
            final boolean isDamaged = !seen.add(named) && (kind == Kind.PAY || kind == Kind.REFUND);
            shares[i] = new Share(isDamaged ? new Wallet(named.owner(), named.kind(), currency, UUID.randomUUID()) : named,
                Long.parseLong(share[2]));
        }
        return new Movement(kind, call[1], call[2], isPriced && kind == Kind.PAY ? call[6] : null, isPriced && kind == Kind.REFUND,
            wallet, shares);
    }

    @Override
    public String toString() {
        return kind.text + " " + number;
    }

    boolean isIncoming() {
        return kind == Kind.CREDIT || kind == Kind.REFUND;
    }

    private String encode(final UnaryOperator<String> field) {
        final StringJoiner lines = new StringJoiner("\n");
        lines.add(String.join("\t", kind.name(), field.apply(number), field.apply(paymentNumber), field.apply(wallet.owner()),
            Integer.toString(wallet.kind()), wallet.currency().getCurrencyCode())
            + (isLedgerPriced() ? "\t" + field.apply(withFees ? "fees" : rule) : ""));
        shares.forEach(share -> lines.add(field.apply(share.wallet.owner()) + "\t" + share.wallet.kind() + "\t" + share.amount));
        return lines.toString();
    }

    @SuppressWarnings("JdkObsolete") // Java 8 has no method that takes a Charset
    static String convert(final String text, final boolean encodes) {
        try {
            return encodes ? URLEncoder.encode(text, "UTF-8") : URLDecoder.decode(text, "UTF-8");
        } catch (final UnsupportedEncodingException e) {
            throw new IllegalStateException("every Java has UTF-8", e);
        }
    }

    private static long change(final List<Leg> legs, final long accountId) {
        return legs.stream().mapToLong(leg -> leg.to == accountId ? leg.amount : leg.from == accountId ? -leg.amount : 0).sum();
    }
}
