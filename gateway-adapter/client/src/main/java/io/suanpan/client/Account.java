package io.suanpan.client;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Function;

/** Account with its balances, in the smallest unit of the currency. */
public final class Account {
    static final int LOOKUP_TEMPLATE = 3;
    private static final int LOOKUP_ACCOUNT = 20;

    private final long id;
    private final long version;
    private final long debitsPending;
    private final long debitsPosted;
    private final long creditsPending;
    private final long creditsPosted;
    private final long creditLimit;
    private final UUID userData128;
    private final int ledger;
    private final int code;
    private final long available;

    private Account(final Answer answer, final int frame) {
        id = answer.longAt(frame + 32);
        version = answer.longAt(frame + 40);
        debitsPending = answer.longAt(frame + 48);
        debitsPosted = answer.longAt(frame + 56);
        creditsPending = answer.longAt(frame + 64);
        creditsPosted = answer.longAt(frame + 72);
        creditLimit = answer.longAt(frame + 80);
        userData128 = answer.id(frame + 88);
        ledger = answer.intAt(frame + 116);
        code = answer.unsignedShort(frame + 120);
        available = answer.longAt(frame + 144);
    }

    /**
     * Reads an account. The answer includes every payment that was answered before.
     *
     * @param accountId id of the account
     * @return a request whose answer is null if there is no such account
     */
    public static Request<Account> read(final long accountId) {
        return new Read<>(accounts -> accounts.get(0), accountId);
    }

    /** Reads several accounts at the same moment. The answer has null in the place of an account that does not exist. */
    public static Request<List<Account>> readAll(final long... accountIds) {
        return new Read<>(Function.identity(), accountIds.clone());
    }

    /** Id of the account. */
    public long id() {
        return id;
    }

    /** Number that rises by 1 with each command that changes the balances. */
    public long version() {
        return version;
    }

    /** Amount that holds reserve. */
    public long debitsPending() {
        return debitsPending;
    }

    /** Amount that was spent. */
    public long debitsPosted() {
        return debitsPosted;
    }

    /** Amount that holds of others reserve for this account. */
    public long creditsPending() {
        return creditsPending;
    }

    /** Amount that was received. */
    public long creditsPosted() {
        return creditsPosted;
    }

    /** Amount that the account may spend beyond what it has received. */
    public long creditLimit() {
        return creditLimit;
    }

    /** Your own number. */
    public UUID userData128() {
        return userData128;
    }

    /** Currency. */
    public int ledger() {
        return ledger;
    }

    /** Kind of account. */
    public int code() {
        return code;
    }

    /** Amount that the account can still spend; empty = nothing limits it. */
    public OptionalLong available() {
        return available == Long.MIN_VALUE ? OptionalLong.empty() : OptionalLong.of(available);
    }

    private static final class Read<T> extends Request<T> {
        private final Function<List<Account>, T> toAnswer;
        private final long[] accountIds;

        Read(final Function<List<Account>, T> toAnswer, final long... accountIds) {
            this.toAnswer = toAnswer;
            this.accountIds = accountIds;
        }

        @Override
        int commands() {
            return accountIds.length;
        }

        @Override
        void write(final Message message) {
            for (final long accountId : accountIds) {
                message.id(message.add(Layout.command(LOOKUP_TEMPLATE, LOOKUP_ACCOUNT)), 0, accountId);
            }
        }

        @Override
        T read(final Answer answer, final int first, final boolean wasLost) {
            final List<Account> accounts = new ArrayList<>(accountIds.length);
            for (int i = first; i < first + accountIds.length; i++) {
                accounts.add(answer.reason(i) == Reason.OK ? new Account(answer, answer.result(i)) : null);
            }
            return toAnswer.apply(accounts);
        }

        @Override
        T missing(final boolean isUnknown, final String why) {
            throw new UnansweredException(why);
        }
    }
}
