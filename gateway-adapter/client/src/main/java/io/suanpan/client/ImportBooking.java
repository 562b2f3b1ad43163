package io.suanpan.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Second and third step of an import: books the wallets that are due, and compares all. Its only state is in the ledger, so any number of
 * runs can follow or overlap each other. One thread.
 */
final class ImportBooking {
    /** Each further round needs another program that opens an account of the wallet, or burns its id. */
    private static final int MOST_ROUNDS = 8;

    private final ImportTarget target;
    private final ImportReport report;
    private final ImportListener listener;
    private final Pipeline pipeline = new Pipeline();
    private boolean hasAgainst;

    ImportBooking(final ImportTarget target, final ImportReport report, final ImportListener listener) {
        this.target = target;
        this.report = report;
        this.listener = listener;
    }

    void book(final OpeningSpool spool, final ImportCheck check) throws IOException {
        if (check.due.isEmpty()) {
            return;
        }
        openAgainst();
        spool.rewind();
        int index = 0;
        for (List<OpeningBalance> wallets = spool.next(); !wallets.isEmpty(); wallets = spool.next()) {
            final OpeningChains chains = target.chains(wallets.size());
            final List<OpeningBalance> opened = new ArrayList<>();
            for (final OpeningBalance wallet : wallets) {
                if (check.unopened.get(index)) {
                    chains.add(wallet, OpeningChains.ALL_ACCOUNTS, 0);
                } else if (check.due.get(index)) {
                    opened.add(wallet);
                }
                index++;
            }
            if (!chains.wallets.isEmpty()) {
                pipeline.send(target.client, chains, results -> readAndBook(known(chains, results)));
            }
            readAndBook(opened);
            listener.onProgress(ImportListener.Step.BOOKING, index, report.wallets);
        }
        pipeline.drain();
    }

    /** Books one wallet that no check has seen. Returns whether this call has booked it. */
    boolean bookOne(final OpeningBalance wallet) {
        final long before = report.booked;
        final List<OpeningBalance> wallets = Collections.singletonList(wallet);
        final WalletState state = WalletState.of(wallets, target.client.execute(new WalletLookups(wallets)), target.ledger).get(0);
        if (state.kind == WalletState.Kind.UNFIT) {
            throw new ImportException(state.fault, null);
        }
        if (state.kind == WalletState.Kind.DUE) {
            openAgainst();
            readAndBook(send(Collections.singletonList(state)));
        }
        return report.booked > before;
    }

    void compare(final OpeningSpool spool) throws IOException {
        final SuanpanClient reader = target.reader();
        spool.rewind();
        long done = 0;
        for (List<OpeningBalance> next = spool.next(); !next.isEmpty(); next = spool.next()) {
            final List<OpeningBalance> wallets = next;
            pipeline.send(reader, new WalletLookups(wallets),
                found -> WalletState.explained(WalletState.of(wallets, found, target.ledger), reader).forEach(this::count));
            done += wallets.size();
            listener.onProgress(ImportListener.Step.COMPARING, done, report.wallets);
        }
        pipeline.drain();
        report.isCompared = true;
    }

    private void openAgainst() {
        if (!hasAgainst && target.client.execute(Account.read(target.against)) == null) {
            final Outcome opened = target.client.execute(target.againstOpening());
            if (opened.status() != Outcome.Status.SUCCEEDED) {
                throw new ImportException("account " + target.against + ", which the import books against, cannot be opened: "
                    + opened.text() + ". Fix the cause, and repeat the import", null);
            }
        }
        hasAgainst = true;
    }

    /** Books wallets of which the ledger knows something, unless they are used by now. */
    private void readAndBook(final List<OpeningBalance> wallets) {
        List<OpeningBalance> open = wallets;
        for (int round = 0; round < MOST_ROUNDS && !open.isEmpty(); round++) {
            open = send(WalletState.of(open, target.client.execute(new WalletLookups(open)), target.ledger));
        }
        if (!open.isEmpty()) {
            throw new ImportException(open.get(0) + " has no posting, but the ledger knows an id of its opening balance. Look up "
                + OpeningChains.id(open.get(0).accountId, 0) + ", and book the balance with a transfer", null);
        }
    }

    /** Books the due ones among wallets. Returns those that must be read again. */
    private List<OpeningBalance> send(final List<WalletState> states) {
        final OpeningChains chains = target.chains(states.size());
        for (final WalletState state : WalletState.findOpenings(states, WalletState.Kind.DUE, target.client)) {
            chains.add(state.wallet, state.missing(), state.attempt);
        }
        return chains.wallets.isEmpty() ? Collections.emptyList() : known(chains, target.client.execute(chains));
    }

    /** Counts the booked wallets. Returns those that another request has reached first. */
    private List<OpeningBalance> known(final OpeningChains chains, final Reason[] results) {
        final List<OpeningBalance> known = new ArrayList<>();
        for (int i = 0; i < results.length; i++) {
            final OpeningBalance wallet = chains.wallets.get(i);
            if (results[i] == Reason.OK) {
                report.booked++;
                report.bookedTotal += wallet.total();
            } else if (OpeningChains.isKnown(results[i])) {
                known.add(wallet);
            } else {
                throw new ImportException(OpeningChains.decline(wallet, results[i]) + ". Then repeat the import", null);
            }
        }
        return known;
    }

    private void count(final WalletState state) {
        if (state.kind == WalletState.Kind.EQUAL) {
            report.equal++;
        } else if (state.kind == WalletState.Kind.MOVED) {
            report.moved++;
        } else if (state.kind == WalletState.Kind.USED && target.keepsUsed) {
            report.kept++;
        } else {
            report.differences++;
            listener.onFault(state.wallet.row, state.fault != null ? state.fault : state.wallet + " is not booked. Repeat the import");
        }
    }
}
