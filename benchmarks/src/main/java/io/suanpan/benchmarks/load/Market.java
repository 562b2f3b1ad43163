package io.suanpan.benchmarks.load;

/**
 * Accounts of orders, by ranges of ids: the platform that earns fees, merchants
 * (a tenth of all accounts), customers, and customers without money (a hundredth). One merchant in a hundred is
 * popular; together these merchants receive half of all payments. Owned by one driver thread; allocates nothing.
 */
public final class Market {
    /** Account that earns a fee from every payment. */
    static final int PLATFORM = 1;

    private static final int FIRST_MERCHANT = 2;
    private static final int ACCOUNTS_A_MERCHANT = 10;
    private static final int MERCHANTS_A_POPULAR_ONE = 100;
    private static final int ACCOUNTS_A_PENNILESS_ONE = 100;
    private static final long HALF = 1L << 31;

    private final int merchants;
    private final int popular;
    private final int firstCustomer;
    private final int customers;
    private final int firstPenniless;
    private final int penniless;
    private final SplitMix random;

    public Market(final int accounts, final SplitMix random) {
        this.merchants = Math.max(LoadOrder.SELLERS, accounts / ACCOUNTS_A_MERCHANT);
        this.popular = Math.max(1, merchants / MERCHANTS_A_POPULAR_ONE);
        this.penniless = penniless(accounts);
        this.firstCustomer = FIRST_MERCHANT + merchants;
        this.firstPenniless = accounts - penniless + 1;
        this.customers = firstPenniless - firstCustomer;
        this.random = random;
        if (customers < 2) {
            throw new IllegalArgumentException("accounts: too few for a sale, " + accounts);
        }
    }

    /** Number of accounts without money and credit, which are the last ones. */
    static int penniless(final int accounts) {
        return Math.max(1, accounts / ACCOUNTS_A_PENNILESS_ONE);
    }

    public int merchant() {
        return FIRST_MERCHANT + random.below(random.happens(HALF) ? popular : merchants);
    }

    /** The first of the successive merchants of a cart. */
    int firstSeller() {
        return Math.min(merchant(), firstCustomer - LoadOrder.SELLERS);
    }

    public int customer() {
        return firstCustomer + random.below(customers);
    }

    int pennilessCustomer() {
        return firstPenniless + random.below(penniless);
    }
}
