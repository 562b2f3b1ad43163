package io.suanpan.engine.keys;

import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.RuleChange;
import java.util.Locale;

/** Kind of a key's {@link Bounds}. Frames have its ordinal + 1, so the order never changes. */
public enum Bound {
    /** Ledgers that the key may use and read. */
    LEDGERS(0xFFFF_FFFFL),
    /** Ids of the accounts that it may use and read. */
    ACCOUNTS(Long.MAX_VALUE),
    /** Codes of the accounts that it may use and read. */
    ACCOUNT_CODES(0xFFFF),
    /** Codes of the transfers that it may make and read. */
    CODES(0xFFFF),
    /** Amounts that one posting may have. */
    MAX_AMOUNT(Long.MAX_VALUE),
    /** Keys of the fee rules that it may use. Their fees may leave the other bounds. */
    RULES(0),
    /** It neither opens nor debits an account that could be overdrawn, and closes none. Has no value. */
    GUARDED_ONLY(0),
    /** Scopes of the orders that it may use and read, by the same hash as rules. It then has no other way to payments. */
    SCOPES(0),
    /** Each of its calls on an order names a scope. Has no value, like those that follow. */
    NEEDS_SCOPE(0),
    /** Each of its orders names a fee rule. */
    NEEDS_RULE(0),
    /** It neither opens nor decides a dispute. */
    NO_DISPUTES(0),
    /** It speaks for the channel: it records disputes, failures and all other facts that can overdraw an account. */
    CHANNEL_FACTS(0),
    /** It may send {@code confirm} and {@code unconfirm}. */
    CONFIRMATIONS(0);

    private final long most;

    Bound(final long most) {
        this.most = most;
    }

    /** Bound of the numbers of things that have names. */
    public static Bound of(final Names.Subject subject) {
        return switch (subject) {
            case ACCOUNT -> ACCOUNTS;
            case LEDGER -> LEDGERS;
            case ACCOUNT_CODE -> ACCOUNT_CODES;
            case TRANSFER_CODE -> CODES;
        };
    }

    /** Bound with a number of a frame; null for 0. */
    public static Bound ofNumber(final int number) {
        return number == 0 ? null : values()[number - 1];
    }

    /** Name in options and in the file of keys, such as {@code max-amount}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether it concerns only commands that change something. */
    public boolean isOfChanges() {
        return this == MAX_AMOUNT || (!hasValues() && this != NEEDS_SCOPE);
    }

    /** Returns false if it is only on or off. */
    public boolean hasValues() {
        return most != 0 || hasTexts();
    }

    /** Change of the rules that has added it. */
    RuleChange change() {
        if (this == CONFIRMATIONS) {
            return RuleChange.CONFIRMATIONS;
        }
        return compareTo(SCOPES) < 0 ? RuleChange.KEYS_AND_BOUNDS : this == SCOPES ? RuleChange.ORDER_CALLS : RuleChange.RIGHTS_FOR_FACTS;
    }

    /** Returns true if its values are texts, of which frames have a hash. */
    boolean hasTexts() {
        return this == RULES || this == SCOPES;
    }

    /** Largest value of a bound that has numbers. */
    long most() {
        return most;
    }
}
