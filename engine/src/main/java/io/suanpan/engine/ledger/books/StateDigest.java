package io.suanpan.engine.ledger.books;

import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;

/**
 * Hash of the whole state, updated record by record. It is a sum over the hashes of all records. So the order and place
 * of records do not matter, and adding or removing one takes constant time.
 *
 * <p>A record's hash is {@code mix(kind * K(0) + Σ word(i) * K(i + 1))} with odd multipliers K: a change of one word
 * always changes it. It finds faults; it is no protection against forgery.
 */
public final class StateDigest {
    public static final int ACCOUNT = 1;
    public static final int RECORD = 2;
    public static final int HOLD = 3;
    public static final int ACCOUNT_DETAILS = 4;
    public static final int CLOSING = 5;
    public static final int VELOCITY = 6;
    public static final int FEE_RULE = 7;

    private static final long K0 = Mixing.key(0);
    private static final long K1 = Mixing.key(1);
    private static final long K2 = Mixing.key(2);
    private static final long K3 = Mixing.key(3);
    private static final long K4 = Mixing.key(4);
    private static final long K5 = Mixing.key(5);
    private static final long K6 = Mixing.key(6);
    private static final long K7 = Mixing.key(7);
    private static final long K8 = Mixing.key(8);
    private static final long K9 = Mixing.key(9);
    private static final long K10 = Mixing.key(10);
    private static final long K11 = Mixing.key(11);
    private static final long K12 = Mixing.key(12);
    private static final long K13 = Mixing.key(13);
    private static final long K14 = Mixing.key(14);
    private static final long K15 = Mixing.key(15);
    private static final long SEQUENCE = Mixing.key(40);
    private static final long TIMESTAMP = Mixing.key(41);
    private static final long BOOK_DATE = Mixing.key(42);
    private static final long HORIZON = Mixing.key(43);
    private static final long RULES = Mixing.key(44);

    private static final int MOST_RULES = 255;
    private static final long RECORD_KIND = ~(RecordTable.CHANGED_BIT | RecordTable.AGAIN_BIT);

    private long sum;

    public long sum() {
        return sum;
    }

    public void sum(final long value) {
        sum = value;
    }

    /** The digest of the whole state, scalars included. */
    public long of(final long sequence, final long timestamp, final long bookDate, final long horizon, final RulesVersion rules) {
        return Mixing.mix(sum + sequence * SEQUENCE + timestamp * TIMESTAMP + bookDate * BOOK_DATE + horizon * HORIZON
            + (rules.has(RuleChange.VERSION_IN_STATE) ? rules.number() * RULES : 0));
    }

    /**
     * Number of the rules under which an empty ledger has a digest, even if this build does not support them. Nothing else is
     * in that digest, so the first entry of a journal says with which rules its ledger began.
     *
     * @return 0 = no empty ledger has this digest
     */
    public static int rulesOfEmpty(final long digest) {
        for (int number = RuleChange.VERSION_IN_STATE.since(); number <= MOST_RULES; number++) {
            if (digest == Mixing.mix(number * RULES)) {
                return number;
            }
        }
        return digest == Mixing.mix(0) ? RulesVersion.V2.number() : 0;
    }

    public void enter(final long hash) {
        sum += hash;
    }

    public void leave(final long hash) {
        sum -= hash;
    }

    /** The inner sum of the hash of an account's changing words; {@code terms} is ledger and code of its group. */
    public static long accountTerms(final long[] words, final int at, final long terms, final int flags) {
        return ACCOUNT * K0 + words[at] * K1 + words[at + 1] * K2 + words[at + 2] * K3 + words[at + 3] * K4
            + words[at + 4] * K5 + words[at + 5] * K6 + (terms | (long) flags << 48) * K7;
    }

    /** Change of that sum when the four balances move and the version rises by one. */
    static long ofMove(final long debitsPending, final long debitsPosted, final long creditsPending, final long creditsPosted) {
        return debitsPending * K2 + debitsPosted * K3 + creditsPending * K4 + creditsPosted * K5 + K6;
    }

    /** Part of that sum that an unconfirmed balance, or a change of it, makes up. */
    static long ofUnconfirmed(final long amount) {
        return amount * K8;
    }

    /** Replaces an account's hash after a {@linkplain #ofMove change} of its inner sum. */
    void accountMoved(final long terms, final long change) {
        sum += Mixing.mix(terms + change) - Mixing.mix(terms);
    }

    /** Hash of what postings never change in an account. */
    public static long accountDetails(final long id, final long creditLimit, final long[] words, final int at) {
        return Mixing.mix(ACCOUNT_DETAILS * K0 + id * K1 + words[at] * K2 + words[at + 1] * K3 + words[at + 2] * K4
            + (words[at + 3] & 0xFFFF_FFFFL) * K5 + words[at + 4] * K6 + words[at + 5] * K7 + creditLimit * K8
            + (words[at + 7] >>> 32) * K9);
    }

    /** Hash of a remembered transfer or declined id. */
    public static long record(final long[] words, final int at) {
        return Mixing.mix(RECORD * K0 + words[at] * K1 + words[at + 1] * K2 + words[at + 2] * K3 + words[at + 3] * K4
            + words[at + 4] * K5 + words[at + 5] * K6 + words[at + 6] * K7 + words[at + 7] * K8 + words[at + 8] * K9
            + words[at + 9] * K10 + words[at + 10] * K11 + (words[at + 11] & RECORD_KIND) * K12
            + words[at + 12] * K13 + words[at + 13] * K14 + words[at + 14] * K15);
    }

    /** Hash of a closing: four balances, then the ordinal of the account and the first book date in one word. */
    public static long closing(final long[] words, final int at) {
        return Mixing.mix(CLOSING * K0 + (words[at + 4] & 0xFFFF_FFFFL) * K1 + (words[at + 4] >>> 32) * K2
            + words[at] * K3 + words[at + 1] * K4 + words[at + 2] * K5 + words[at + 3] * K6);
    }

    /** Hash of a live hold. */
    public static long hold(
        final long idLo, final long idHi, final long remaining, final long expiry, final long captured,
        final long total) {
        return Mixing.mix(HOLD * K0 + idLo * K1 + idHi * K2 + remaining * K3 + expiry * K4 + captured * K5 + total * K6);
    }

    /** Hash of the velocity limits of an account. */
    public static long velocity(final long[] words, final int at) {
        return Mixing.mix(VELOCITY * K0 + words[at] * K1 + words[at + 1] * K2 + words[at + 2] * K3 + words[at + 3] * K4
            + words[at + 4] * K5 + words[at + 5] * K6 + words[at + VelocityTable.FIRST_HOLD] * K7);
    }

    /** Hash of a row of the fee rules, with its number. */
    public static long feeRule(final int row, final long[] words, final int at, final long cover) {
        return Mixing.mix(FEE_RULE * K0 + row * K1 + words[at] * K2 + words[at + 1] * K3 + words[at + 2] * K4 + words[at + 3] * K5
            + words[at + 4] * K6 + words[at + 5] * K7 + words[at + 6] * K8 + cover * K9);
    }
}
