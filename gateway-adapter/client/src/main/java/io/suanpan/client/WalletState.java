package io.suanpan.client;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** One wallet of an import, compared with its accounts in the ledger at one moment. */
final class WalletState {
    /** Result of the comparison. */
    enum Kind {
        /** The wallet has no posting yet, and can be booked. */
        DUE,
        /** Its balances are those of the source. */
        EQUAL,
        /** Its opening balance is that of the source, and it has moved money since. */
        MOVED,
        /** It has another opening balance, or postings without one. */
        USED,
        /** One of its accounts is not what the source describes. */
        UNFIT
    }

    private static final String LEAVE = ", or let the import keep used wallets (keep-used)";

    final OpeningBalance wallet;
    /** Null = it does not exist. */
    final Account account;
    final Account frozenAccount;
    Kind kind;
    /** Rule and cure, if the wallet is used or unfit. */
    String fault;
    /** First attempt whose id is not burnt, after {@link #findOpenings}. */
    int attempt;
    private Transfer opening;

    private WalletState(final OpeningBalance wallet, final Account account, final Account frozenAccount, final int ledger) {
        this.wallet = wallet;
        this.account = account;
        this.frozenAccount = frozenAccount;
        final boolean isUsed = (account != null && account.version() > 0) || (frozenAccount != null && frozenAccount.version() > 0);
        fault = misfit(account, ledger, wallet.isGuarded, isUsed);
        if (fault == null) {
            fault = misfit(frozenAccount, ledger, true, isUsed);
        }
        kind = fault != null ? Kind.UNFIT : !isUsed ? Kind.DUE : hasSameBalances() ? Kind.EQUAL : Kind.USED;
    }

    /** Compares wallets with the answer of {@link WalletLookups}. Only {@link #explained} can tell moved wallets from used ones. */
    static List<WalletState> of(final List<OpeningBalance> wallets, final Account[] accounts, final int ledger) {
        final List<WalletState> states = new ArrayList<>(wallets.size());
        for (int i = 0; i < wallets.size(); i++) {
            states.add(new WalletState(wallets.get(i), accounts[2 * i], accounts[2 * i + 1], ledger));
        }
        return states;
    }

    /** Reads the opening balance of each wallet that has other balances now. Returns the same list. */
    static List<WalletState> explained(final List<WalletState> states, final SuanpanClient client) {
        for (final WalletState state : findOpenings(states, Kind.USED, client)) {
            state.explain();
        }
        return states;
    }

    /** Finds the attempt that counts for each wallet of a kind, and returns these wallets. All processes find the same attempt. */
    static List<WalletState> findOpenings(final List<WalletState> states, final Kind kind, final SuanpanClient client) {
        final List<WalletState> chosen = new ArrayList<>();
        for (final WalletState state : states) {
            if (state.kind == kind) {
                chosen.add(state);
            }
        }
        for (List<WalletState> open = chosen; !open.isEmpty();) {
            final List<UUID> ids = new ArrayList<>();
            open.forEach(state -> ids.add(OpeningChains.id(state.wallet.accountId, state.attempt)));
            final List<Transfer> records = client.execute(Transfer.readAll(ids));
            final List<WalletState> burnt = new ArrayList<>();
            for (int i = 0; i < records.size(); i++) {
                if (!open.get(i).take(records.get(i))) {
                    burnt.add(open.get(i));
                }
            }
            open = burnt;
        }
        return chosen;
    }

    /** Bits of the accounts that do not exist. */
    int missing() {
        return (account == null ? 1 : 0) | (frozenAccount == null && wallet.frozenAccountId != 0 ? 2 : 0);
    }

    /** Takes the record of the current attempt. Returns false, and moves to the next attempt, if its id is burnt. */
    private boolean take(final Transfer record) {
        if (record.result() == Reason.OK || record.result() == Reason.NOT_FOUND) {
            opening = record.result() == Reason.OK ? record : null;
            return true;
        }
        if (++attempt == OpeningChains.ATTEMPTS) {
            throw new ImportException(wallet + ": the ledger has declined all " + attempt + " attempts to book it, the last as "
                + record.reason().text() + ". Book its balance with a transfer", null);
        }
        return false;
    }

    private void explain() {
        if (opening == null) {
            fault = wallet + " has postings and a balance of " + (account == null ? 0 : balance(account)) + ", but no opening balance that "
                + "the node knows; an import could pay it twice. Remove the row" + LEAVE;
        } else if (opening.amount() != wallet.total() || opening.userData64() != wallet.frozen) {
            fault = wallet + " was imported with " + money(opening.amount() - opening.userData64(), opening.userData64()) + ", not "
                + money(wallet.balance, wallet.frozen) + "; an import never changes a balance. Book the difference with a transfer" + LEAVE;
        } else {
            kind = Kind.MOVED;
        }
    }

    private boolean hasSameBalances() {
        return account != null && account.version() > 0 && balance(account) == wallet.balance + wallet.held()
            && account.debitsPending() == wallet.held()
            && (wallet.frozenAccountId == 0 || (frozenAccount != null && balance(frozenAccount) == wallet.frozen));
    }

    /** Says why an account cannot belong to the wallet; null = it can, or does not exist. */
    private String misfit(final Account found, final int ledger, final boolean isGuarded, final boolean isUsed) {
        if (found == null) {
            return null;
        }
        final String difference = difference(found, ledger, isGuarded);
        if (difference != null) {
            return "account " + found.id() + " exists with " + difference + ". Correct the row, or give the wallet another id";
        }
        if (isUsed) {
            return null; // operators can have changed all the rest
        }
        if (found.has(Flag.CLOSED) || found.has(Flag.CREDIT_FROZEN)
            || (found.id() == wallet.accountId && wallet.frozen > 0 && found.has(Flag.DEBIT_FROZEN))) {
            return "account " + found.id() + " is closed or frozen, so it cannot get its balance. Unfreeze it, or remove the row";
        }
        return found.id() == wallet.accountId && wallet.creditLimit != 0 && found.creditLimit() != wallet.creditLimit
            ? wallet + " exists with the credit limit " + found.creditLimit() + ". Correct the row, or send a set_limit" : null;
    }

    private String difference(final Account found, final int ledger, final boolean isGuarded) {
        if (found.ledger() != ledger) {
            return "ledger " + Integer.toUnsignedString(found.ledger()) + ", not " + Integer.toUnsignedString(ledger);
        }
        if (found.code() != wallet.code) {
            return "code " + found.code() + ", not " + wallet.code;
        }
        if (found.has(Flag.DEBITS_MUST_NOT_EXCEED_CREDITS) != isGuarded || found.has(Flag.CREDITS_MUST_NOT_EXCEED_DEBITS)) {
            return "another overdraft constraint than " + (isGuarded ? "debits_must_not_exceed_credits" : "none");
        }
        return (wallet.userData128 != null && !wallet.userData128.equals(found.userData128()))
            || (wallet.userData64 != 0 && wallet.userData64 != found.userData64())
            || (wallet.userData32 != 0 && wallet.userData32 != found.userData32()) ? "other user data" : null;
    }

    private static long balance(final Account found) {
        return found.creditsPosted() - found.debitsPosted();
    }

    private static String money(final long balance, final long frozen) {
        return balance + (frozen == 0 ? "" : " and " + frozen + " frozen");
    }
}
