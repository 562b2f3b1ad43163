package io.suanpan.client;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Operation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** First step of an import: finds all faults, and changes nothing. It asks the node while the caller reads on. One thread. */
final class ImportCheck {
    /** Wallets that need a booking, by their index in the spool. */
    final BitSet due = new BitSet();
    /** Those of them that have no account yet. */
    final BitSet unopened = new BitSet();
    /** Read before the accounts, so that another run of the same import seems to take no room. */
    private final Room room;
    private final ImportTarget target;
    private final ImportReport report;
    private final ImportListener listener;
    private final OpeningSpool spool;
    private final SuanpanClient reader;
    private final Pipeline pipeline = new Pipeline();
    private final Doubles doubles = new Doubles(Doubles.IDS_IN_MEMORY);
    /** The due wallet with most money, for each code and each set of commands. */
    private final Map<Integer, WalletState> samples = new LinkedHashMap<>();
    private List<OpeningBalance> portion = new ArrayList<>();
    private WalletState lastSample;
    private int judged;
    private long accounts;
    private long holds;
    private long names;
    private boolean hasOverflow;

    ImportCheck(final ImportTarget target, final ImportReport report, final ImportListener listener, final OpeningSpool spool) {
        this.target = target;
        this.report = report;
        this.listener = listener;
        this.spool = spool;
        this.room = target.client.execute(Room.read(all -> all));
        this.reader = target.reader();
    }

    void add(final OpeningBalance wallet) throws IOException {
        if (wallet.accountId == target.against || wallet.frozenAccountId == target.against) {
            fault(wallet.row, "account " + target.against + " is the one that the import books against. Name another, or remove the row");
            return;
        }
        if (wallet.total() > Long.MAX_VALUE - report.total) {
            if (!hasOverflow) {
                fault(wallet.row, "the sum of all wallets passes 2^63-1 minor units here. Check the unit of the amounts");
            }
            hasOverflow = true;
            return;
        }
        report.wallets++;
        report.total += wallet.total();
        spool.add(wallet);
        doubles.add(wallet);
        portion.add(wallet);
        if (portion.size() == OpeningChains.MOST_WALLETS) {
            ask();
        }
    }

    void finish() throws IOException {
        ask();
        pipeline.drain();
        doubles.find(spool, (wallet, accountId, firstRow) -> fault(wallet.row, (accountId == wallet.accountId ? wallet.toString()
            : "account " + accountId) + " is also in " + listener.place(firstRow) + ". Keep one row for each wallet"));
        final Account against = reader.execute(Account.read(target.against));
        final String misfit = against == null || due.isEmpty() ? null : target.misfit(against, report.dueTotal);
        if (misfit != null) {
            fault(0, misfit);
        }
        accounts += against == null && !due.isEmpty() ? 1 : 0;
        checkRoom();
        if (report.faults == 0 && !samples.isEmpty()) {
            tryOut(against == null ? target.againstOpening() : null);
        }
    }

    private void fault(final long row, final String text) {
        report.faults++;
        listener.onFault(row, text);
    }

    private void ask() {
        final List<OpeningBalance> wallets = portion;
        portion = new ArrayList<>(OpeningChains.MOST_WALLETS);
        if (!wallets.isEmpty()) {
            pipeline.send(reader, new WalletLookups(wallets), found -> judge(WalletState.of(wallets, found, target.ledger)));
        }
    }

    private void judge(final List<WalletState> states) {
        final List<WalletState> named = new ArrayList<>();
        for (final WalletState state : target.keepsUsed ? states : WalletState.explained(states, reader)) {
            if (state.kind == WalletState.Kind.DUE) {
                count(state);
                if (state.wallet.owner != null || state.wallet.name != null) {
                    named.add(state);
                }
            } else if (state.kind == WalletState.Kind.UNFIT || (state.kind == WalletState.Kind.USED && !target.keepsUsed)) {
                fault(state.wallet.row, state.fault);
            }
            judged++;
        }
        countNames(named);
    }

    private void count(final WalletState state) {
        final int missing = Integer.bitCount(state.missing());
        due.set(judged);
        unopened.set(judged, missing == state.wallet.accounts());
        report.due++;
        report.dueTotal += state.wallet.total();
        accounts += missing;
        holds += state.wallet.held() > 0 ? 1 : 0;
        final int shape = shape(state);
        if (lastSample == null || shape(lastSample) != shape) {
            lastSample = samples.get(shape);
        }
        if (lastSample == null ? samples.size() < OpeningChains.MOST_WALLETS : lastSample.wallet.total() < state.wallet.total()) {
            samples.put(shape, state);
            lastSample = state;
        }
    }

    private static int shape(final WalletState state) {
        final OpeningBalance wallet = state.wallet;
        return wallet.code << 8 | state.missing() << 5 | (wallet.held() > 0 ? 1 : 0) | (wallet.freeze == null ? 0 : 2)
            | (wallet.isGuarded ? 0 : 4) | (wallet.creditLimit == 0 ? 0 : 8);
    }

    /** Counts the texts that need room. One that replaces another needs none. */
    private void countNames(final List<WalletState> states) {
        final List<ByteBuffer> lookups = new ArrayList<>();
        final List<Boolean> areOwners = new ArrayList<>();
        for (final WalletState state : states) {
            final OpeningBalance wallet = state.wallet;
            for (int text = wallet.name == null ? 0 : -1; text < (wallet.owner == null ? 0 : wallet.accounts()); text++) {
                final int account = Math.max(0, text); // the name comes first, then the owner of each account
                if ((state.missing() & 1 << account) != 0) {
                    names++;
                } else {
                    lookups.add(Operation.LOOKUP_NAME.frame().putLong(Layout.ID_LO, wallet.accountId(account)));
                    areOwners.add(text >= 0);
                }
            }
        }
        if (!lookups.isEmpty()) {
            names += reader.execute(new Read<>(0, answer -> emptyTexts(answer, areOwners), lookups.toArray(new ByteBuffer[0])));
        }
    }

    private static int emptyTexts(final Answer answer, final List<Boolean> areOwners) {
        int empty = 0;
        for (int i = 0; i < areOwners.size(); i++) {
            empty += Read.isFound(answer, i) && answer.frame(i).get(areOwners.get(i) ? Subject.OWNER_RESULT : Subject.NAME_RESULT) != 0 ? 0
                : 1;
        }
        return empty;
    }

    private void checkRoom() {
        if (room.accounts == 0 && !due.isEmpty()) { // the node hides its counts
            fault(0, "this API key cannot import. Use one without restrictions, or of the role transact without --accounts and --scopes");
            return;
        }
        final long size = Math.max(room.accountsUsed + accounts, room.namesUsed + names);
        requireRoom("accounts", accounts, room.accounts - room.accountsUsed, "--accounts " + size);
        requireRoom("names and owners", names, room.accounts - room.namesUsed, "--accounts " + size);
        requireRoom("holds", holds, room.holds - room.holdsUsed, "--holds " + (room.holdsUsed + holds));
    }

    private void requireRoom(final String table, final long needed, final long free, final String growth) {
        if (needed > free) {
            fault(0, String.format(Locale.ROOT, "the import needs room for %,d %s, and the node has %,d free. Run suanpan grow %s, or with "
                + "a higher number", needed, table, free, growth));
        }
    }

    /** A dry run finds what no read shows: the role and the bounds of the key, the room for groups, and daily limits. */
    private void tryOut(final Command first) {
        final OpeningChains chains = target.chains(samples.size()).dryRun(first);
        samples.values().forEach(state -> chains.add(state.wallet, state.missing(), 0));
        final Reason[] results = target.client.execute(chains);
        for (int i = 0; i < results.length; i++) {
            if (results[i] != Reason.OK && !OpeningChains.isKnown(results[i])) {
                fault(chains.wallets.get(i).row, OpeningChains.decline(chains.wallets.get(i), results[i]));
            }
        }
    }
}
