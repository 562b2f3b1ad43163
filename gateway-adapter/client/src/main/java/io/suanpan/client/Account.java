package io.suanpan.client;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Operation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.LongStream;

/** Account with its balances, in the smallest unit of the currency. */
public final class Account extends Balances {
    private final ByteBuffer frame;

    Account(final ByteBuffer frame) {
        super(frame, 48);
        this.frame = frame;
    }

    /**
     * Reads an account. The answer includes every payment that was answered before.
     *
     * @param accountId id of the account
     * @return a request whose answer is null if there is no such account
     */
    public static Request<Account> read(final long accountId) {
        return new Read<>(0, answer -> all(answer).get(0), lookups(accountId));
    }

    /** Reads several accounts at the same moment. The answer has null in the place of an account that does not exist. */
    public static Request<List<Account>> readAll(final long... accountIds) {
        return new Read<>(0, Account::all, lookups(accountIds));
    }

    private static ByteBuffer[] lookups(final long... accountIds) {
        return LongStream.of(accountIds).mapToObj(id -> Operation.LOOKUP_ACCOUNT.frame().putLong(Layout.ID_LO, id))
            .toArray(ByteBuffer[]::new);
    }

    private static List<Account> all(final Answer answer) {
        final List<Account> accounts = new ArrayList<>();
        for (int i = 0; i < answer.results(); i++) {
            accounts.add(Read.isFound(answer, i) ? new Account(answer.frame(i)) : null);
        }
        return accounts;
    }

    /** Id of the account. */
    public long id() {
        return frame.getLong(32);
    }

    /** Number that rises by 1 with each command that changes the balances. */
    public long version() {
        return frame.getLong(40);
    }

    /** Amount that the account may spend beyond what it has received. */
    public long creditLimit() {
        return frame.getLong(80);
    }

    /** Your own number. */
    public UUID userData128() {
        return Layout.id(frame, 88);
    }

    /** Your own number. */
    public long userData64() {
        return frame.getLong(104);
    }

    /** Your own number. */
    public int userData32() {
        return frame.getInt(112);
    }

    /** Currency. */
    public int ledger() {
        return frame.getInt(116);
    }

    /** Kind of account. */
    public int code() {
        return frame.getChar(120);
    }

    /** Whether the account has a flag now. */
    public boolean has(final Flag flag) {
        return flag.template == Layout.OF_ACCOUNT && (frame.getChar(122) & flag.bit) != 0;
    }

    /** Time at which the account was opened, in nanoseconds since 1970. */
    public long timestampNs() {
        return frame.getLong(128);
    }

    /** Number of the key that has opened the account, as {@code suanpan keys list} shows it; 0 = none. */
    public int key() {
        return frame.getChar(124);
    }

    /** Amount that the account has gained, and cannot spend before it is confirmed; 0 without {@link Flag#NEEDS_CONFIRMATION}. */
    public long unconfirmed() {
        return frame.getLong(152);
    }

    /** Amount that the account can still spend; empty = nothing limits it. */
    public OptionalLong available() {
        return frame.getLong(144) == Long.MIN_VALUE ? OptionalLong.empty() : OptionalLong.of(frame.getLong(144));
    }
}
