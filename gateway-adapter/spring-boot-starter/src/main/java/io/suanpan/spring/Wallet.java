package io.suanpan.spring;

import io.suanpan.client.DerivedIds;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Currency;
import java.util.UUID;

/**
 * Name of an open wallet; get it from {@link WalletOperations#open}. Immutable.
 *
 * <p>A wallet has two accounts: one for its balance, and one for its frozen amount. Their ids are 2^62 or more, and
 * follow from a hash of owner, kind and currency.
 */
public final class Wallet {
    /** Kind of a merchant's wallet. It needs no confirmation, unlike the account 2001 of {@code docs/integrate/chart-of-accounts.md}. */
    public static final int MERCHANT = 2002;
    /** Kind of a user's wallet. */
    public static final int USER = 2004;
    /** Kind of the wallet for the platform's fees. */
    public static final int FEES = 4001;
    /** Kind of the one account in each currency that stands for all money outside the wallets. It has no guard. */
    static final int OUTSIDE = 1001;

    private static final int LABEL_BYTES = 64;

    final UUID hash;
    private final String owner;
    private final int kind;
    private final Currency currency;

    Wallet(final String owner, final int kind, final Currency currency) {
        this(Movement.checked("owner", owner), kind, currency, DerivedIds.of("wallet " + currency.getCurrencyCode(), owner, kind));
    }

    /** Names a wallet by the hash in its accounts, for which the owner may be only a likeness. */
    Wallet(final String owner, final int kind, final Currency currency, final UUID hash) {
        this.owner = owner;
        this.kind = kind;
        this.currency = currency;
        this.hash = hash;
    }

    /** Your id of the owner. */
    public String owner() {
        return owner;
    }

    /** Code of the two accounts. */
    public int kind() {
        return kind;
    }

    /** Currency. Its numeric code is the ledger of the two accounts. */
    public Currency currency() {
        return currency;
    }

    /** Account of the balance. */
    public long accountId() {
        return accountId(hash);
    }

    /** Account of the frozen amount. */
    public long frozenAccountId() {
        return accountId() + 1;
    }

    /** Converts minor units to the main unit of the currency: 9940 to 99.40. */
    public BigDecimal decimal(final long minorUnits) {
        return BigDecimal.valueOf(minorUnits, currency.getDefaultFractionDigits());
    }

    static long accountId(final UUID hash) {
        return 1L << 62 | (hash.getLeastSignificantBits() & ((1L << 62) - 2));
    }

    /** Owner as the ledger shows it: cut if it has more than 64 bytes. */
    String label() {
        String label = owner;
        for (int end = owner.length(); label.getBytes(StandardCharsets.UTF_8).length > LABEL_BYTES;) {
            end = owner.offsetByCodePoints(end, -1);
            label = owner.substring(0, end) + "…";
        }
        return label;
    }

    /** Whether the owner is the true one. */
    boolean isExact() {
        return equals(new Wallet(owner, kind, currency));
    }

    Wallet outside() {
        return new Wallet("outside", OUTSIDE, currency);
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof Wallet && hash.equals(((Wallet) other).hash);
    }

    @Override
    public int hashCode() {
        return hash.hashCode();
    }

    @Override
    public String toString() {
        return owner + " (" + kind + ", " + currency + ")";
    }
}
