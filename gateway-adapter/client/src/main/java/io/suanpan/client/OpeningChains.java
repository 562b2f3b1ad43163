package io.suanpan.client;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import io.suanpan.client.wire.Operation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Request that books opening balances. Each wallet is one chain, so it is booked whole or not at all: its new accounts, one transfer of
 * all its money, a second leg for the frozen amount, its texts, and its freeze. The answer has one result for each wallet.
 *
 * <p>Two things prevent a second booking. The id of the transfer follows from the account alone. And a chain that opens an account fails
 * if the account exists, even on a node that has forgotten the id.
 *
 * <pre>{@code
 * hi = 0x09E7BA1A0000 (48 bits) | 8 (4) | 0 (4) | attempt (7) | bit 62 of the account
 * lo = binary 10 | bits 0 to 61 of the account
 * }</pre>
 *
 * <p>Ledgers store these ids: the formula must not change.
 */
final class OpeningChains extends Request<Reason[]> {
    /** Wallets of one request. Each has up to 8 commands. */
    static final int MOST_WALLETS = 1_000;
    static final int ATTEMPTS = 128;
    /** Bit of each account of a wallet. */
    static final int ALL_ACCOUNTS = 3;

    private static final long PREFIX = 0x09E7_BA1A_0000_8000L;
    private static final int OPENING_CODE = 80;
    private static final int FREEZING_CODE = 13;
    private static final UUID NONE = new UUID(0, 0);

    final List<OpeningBalance> wallets = new ArrayList<>();
    private final int[] missing;
    private final int[] attempts;
    private final int[] firsts;
    private final int ledger;
    private final long against;
    private final ByteBuffer open = Operation.OPEN_ACCOUNT.frame();
    private final ByteBuffer transfer = Operation.TRANSFER.frame();
    private int commands;
    private int flags;
    /** Command before all chains; null = none. */
    private Command prelude;

    OpeningChains(final int ledger, final long against, final int capacity) {
        this.ledger = ledger;
        this.against = against;
        missing = new int[capacity];
        attempts = new int[capacity];
        firsts = new int[capacity + 1];
        open.putInt(Layout.LEDGER, ledger);
        transfer.putInt(Layout.LEDGER, ledger).putLong(Layout.DEBIT_ACCOUNT_ID, against).putChar(Layout.CODE, (char) OPENING_CODE);
    }

    /**
     * Id of the transfer that opens an account.
     *
     * @param attempt from 0. An attempt is sent only when the ledger has burnt the ids of all earlier ones
     */
    static UUID id(final long accountId, final int attempt) {
        return new UUID(PREFIX | (long) attempt << 1 | accountId >>> 62, Long.MIN_VALUE | (accountId & -1L >>> 2));
    }

    /**
     * Makes this empty request a dry run.
     *
     * @param first command whose effect the chains see; null = none
     */
    OpeningChains dryRun(final Command first) {
        flags = Layout.DRY_RUN;
        prelude = first;
        commands = first == null ? 0 : 1;
        return this;
    }

    /**
     * Adds a wallet.
     *
     * @param missingAccounts bits of the accounts to open
     */
    void add(final OpeningBalance wallet, final int missingAccounts, final int attempt) {
        final int index = wallets.size();
        wallets.add(wallet);
        missing[index] = missingAccounts & ((1 << wallet.accounts()) - 1);
        attempts[index] = attempt;
        firsts[index] = commands;
        commands += Integer.bitCount(missing[index]) + (wallet.frozen > 0 ? 2 : 1) + (wallet.owner == null ? 0 : wallet.accounts())
            + (wallet.name == null ? 0 : 1) + (wallet.freeze == null ? 0 : 1);
        firsts[index + 1] = commands;
    }

    @Override
    int commands() {
        return commands;
    }

    @Override
    void write(final Message message) {
        if (prelude != null) {
            prelude.write(message);
            message.addFlags(message.last(), flags);
        }
        for (int i = 0; i < wallets.size(); i++) {
            final OpeningBalance wallet = wallets.get(i);
            for (int account = 0; account < wallet.accounts(); account++) {
                if ((missing[i] & 1 << account) != 0) {
                    writeAccount(message, wallet, account);
                }
            }
            final UUID id = id(wallet.accountId, attempts[i]);
            message.add(Layout.putId(transfer, Layout.ID_LO, id).putLong(Layout.CREDIT_ACCOUNT_ID, wallet.accountId)
                .putLong(Layout.AMOUNT, wallet.total()).putLong(Layout.USER_DATA_64, wallet.frozen));
            writeRest(message, wallet, id);
            message.addFlags(message.last(), flags);
        }
    }

    private void writeAccount(final Message message, final OpeningBalance wallet, final int account) {
        final int guard = wallet.isGuarded || account > 0 ? Flag.DEBITS_MUST_NOT_EXCEED_CREDITS.bit : 0;
        message.add(Layout.putId(open, Layout.USER_DATA_128_LO, wallet.userData128 == null ? NONE : wallet.userData128)
            .putLong(Layout.ID_LO, wallet.accountId(account)).putChar(Layout.CODE, (char) wallet.code)
            .putChar(Layout.FLAGS, (char) (Layout.LINKED | guard)).putLong(Layout.AMOUNT, account == 0 ? wallet.creditLimit : 0)
            .putLong(Layout.USER_DATA_64, wallet.userData64).putInt(Layout.USER_DATA_32, wallet.userData32));
    }

    private void writeRest(final Message message, final OpeningBalance wallet, final UUID id) {
        if (wallet.frozen > 0) {
            final Command leg = wallet.held() > 0 ? Command.hold().creditAccountId(against)
                : Command.transfer().creditAccountId(wallet.frozenAccountId);
            link(message, leg.id(DerivedIds.leg(id, 2)).debitAccountId(wallet.accountId).amount(wallet.frozen).ledger(ledger)
                .code(FREEZING_CODE));
        }
        for (int account = 0; wallet.owner != null && account < wallet.accounts(); account++) {
            link(message, Subject.account(wallet.accountId(account)).setOwner(wallet.owner));
        }
        if (wallet.name != null) {
            link(message, Subject.account(wallet.accountId).setName(wallet.name));
        }
        if (wallet.freeze != null) {
            link(message, Command.freeze(wallet.accountId, wallet.freeze));
        }
    }

    private static void link(final Message message, final Command next) {
        message.addFlags(message.last(), Layout.LINKED);
        next.write(message);
    }

    /** The result of a chain is that of its first command with one of its own. */
    @Override
    Reason[] read(final Answer answer, final int first, final boolean wasLost) {
        final Reason[] results = new Reason[wallets.size()];
        for (int i = 0; i < results.length; i++) {
            results[i] = Reason.LINKED_EVENT_FAILED;
            for (int command = firsts[i]; command < firsts[i + 1] && results[i] == Reason.LINKED_EVENT_FAILED; command++) {
                results[i] = Reason.ofNumber(answer.code(command));
            }
        }
        return results;
    }

    /** Whether a chain was not applied because the ledger knows one of its ids or accounts. */
    static boolean isKnown(final Reason result) {
        return result.text().startsWith(Reason.EXISTS.text()) || result == Reason.ID_ALREADY_FAILED || result == Reason.ALREADY_REVERSED;
    }

    /** Says why the ledger declines a wallet, and what to do. */
    static String decline(final OpeningBalance wallet, final Reason result) {
        return "the ledger declines " + wallet + " as " + result.text() + ". " + cure(result);
    }

    private static String cure(final Reason result) {
        switch (result) {
            case ACCOUNTS_EXHAUSTED :
            case NAMES_EXHAUSTED :
                return "Make room with suanpan grow --accounts";
            case HOLDS_EXHAUSTED :
                return "Make room with suanpan grow --holds";
            case GROUPS_EXHAUSTED :
                return "Make room with suanpan grow --groups";
            case OUT_OF_BOUNDS :
                return "Use a key whose restrictions allow it";
            case ID_EXPIRED :
                return "An import needs a node with a history, or without ledger.id-time";
            default :
                return "Check the flags and limits of this account, and of the one that the import books against";
        }
    }
}
