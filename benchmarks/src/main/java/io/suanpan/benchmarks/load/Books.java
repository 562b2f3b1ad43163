package io.suanpan.benchmarks.load;

/** Books that a load keeps of its own calls. They share no code with the ledger, whose answers and accounts they check. One thread. */
public final class Books {
    /** Odd factor that keeps reserved money apart from posted money in a fingerprint. */
    private static final long PENDING = 0x9E3779B97F4A7C15L;

    private final int legs;
    private final long[] sellerNets = new long[LoadOrder.SELLERS];
    private long amount;
    private long postings;
    private long fingerprint;

    Books(final int legs) {
        this.legs = legs;
    }

    /** Share of an account in a fingerprint of the books. The sum over all accounts changes if money is on a wrong account or side. */
    public static long fingerprint(final long account, final long debits, final long credits, final long debitsPending,
        final long creditsPending) {
        return (debits + PENDING * debitsPending) * (SplitMix.mix(account) | 1)
            + (credits + PENDING * creditsPending) * (SplitMix.mix(~account) | 1);
    }

    /** Sum of all posted legs, in minor units. */
    public long amount() {
        return amount;
    }

    /** Postings, holds and releases. Each raises the versions of two accounts. */
    public long postings() {
        return postings;
    }

    /** Sum of the fingerprints that all accounts must have. */
    public long fingerprint() {
        return fingerprint;
    }

    /** Hash of the figures in an answer. */
    static long figures(final long reserved, final long captured, final long fee, final long refunded) {
        return SplitMix.mix(SplitMix.mix(SplitMix.mix(reserved + PENDING) + captured) + fee) + refunded;
    }

    /** Books a call, and returns the {@link #figures} that its answer must have. */
    long add(final LoadOrder call) {
        final long gross = call.amount();
        final long fees = fees(gross);
        postings += call.kind().postings(legs);
        switch (call.kind()) {
            case PAY -> sell(call, fees);
            case AUTHORIZE -> reserve(call, gross);
            case CAPTURE -> {
                reserve(call, -gross);
                sell(call, fees);
            }
            case CANCEL -> reserve(call, -gross);
            case CART -> sellCart(call);
            case REFUND, REFUND_OLD -> {
                post(call.merchant(), call.customer(), gross);
                post(LoadOrder.FEE_ACCOUNT, call.merchant(), fees);
            }
            case DECLINE, REPEAT, REPEAT_OLD, READ_OLD -> {
                // These move no money.
            }
        }
        return switch (call.kind()) {
            case AUTHORIZE -> figures(gross, 0, 0, 0);
            case CANCEL, DECLINE -> figures(0, 0, 0, 0);
            default -> figures(0, gross, fees, call.kind().isRefund() ? gross : 0);
        };
    }

    private long fees(final long gross) {
        long fees = 0;
        for (int fee = 1; fee < legs; fee++) {
            fees += LoadOrder.fee(fee, gross);
        }
        return fees;
    }

    private void sell(final LoadOrder call, final long fees) {
        post(call.customer(), call.merchant(), call.amount());
        post(call.merchant(), LoadOrder.FEE_ACCOUNT, fees);
    }

    /** Each fee is divided among the sellers in their order, by what the earlier fees have left them. A share of 0 has no posting. */
    private void sellCart(final LoadOrder call) {
        for (int seller = 0; seller < LoadOrder.SELLERS; seller++) {
            sellerNets[seller] = call.amount() / LoadOrder.SELLERS;
            post(call.customer(), call.merchant() + seller, sellerNets[seller]);
        }
        for (int fee = 1; fee < legs; fee++) {
            long rest = LoadOrder.fee(fee, call.amount());
            long weights = 0;
            for (final long net : sellerNets) {
                weights += net;
            }
            for (int seller = 0; seller < LoadOrder.SELLERS; seller++) {
                final long share = rest * sellerNets[seller] / weights;
                post(call.merchant() + seller, LoadOrder.FEE_ACCOUNT, share);
                postings -= share == 0 ? 1 : 0;
                rest -= share;
                weights -= sellerNets[seller];
                sellerNets[seller] -= share;
            }
        }
    }

    private void reserve(final LoadOrder call, final long sum) {
        fingerprint += fingerprint(call.customer(), 0, 0, sum, 0) + fingerprint(call.merchant(), 0, 0, 0, sum);
    }

    private void post(final long from, final long to, final long sum) {
        amount += sum;
        fingerprint += fingerprint(from, sum, 0, 0, 0) + fingerprint(to, 0, sum, 0, 0);
    }
}
