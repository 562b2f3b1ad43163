package io.suanpan.spring;

import io.suanpan.client.Account;
import io.suanpan.spring.GoLiveReport.Difference;
import io.suanpan.spring.Movement.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the wallet tables with the ledger while calls go on, and cures differences. Thread-safe.
 *
 * <p>A scan without locks finds the suspects. They are then judged with the turn, at one moment. In shadow mode one statement reads the
 * rows and the queue, and exactly that queue is booked, so no call waits. In ledger mode the calls pause.
 */
final class Comparison {
    private static final Logger LOG = LoggerFactory.getLogger(Comparison.class);

    private final Sides sides;

    Comparison(final Sides sides) {
        this.sides = sides;
    }

    GoLiveReport report() {
        final GoLiveReport report = new GoLiveReport();
        final List<Wallet> suspects = new ArrayList<>();
        sides.requireLedger();
        if (sides.bookings.count()[0] > BookingQueue.PAGE) { // each page reads the whole queue
            sides.catchUp();
        }
        for (final WalletTable table : sides.tables) {
            table.scan(page -> {
                report.wallets += page.size();
                sides.numbers.remember(page);
                suspects.addAll(suspects(table, page));
            });
        }
        sides.numbers.scanWallets(known -> {
            known.removeIf(wallet -> sides.tables.stream().noneMatch(table -> table.isFor(wallet)));
            inPages(known, (table, page) -> {
                final List<Wallet> deleted = new ArrayList<>(page);
                deleted.removeAll(table.readWithQueue(page, seq -> {}).keySet());
                if (!deleted.isEmpty()) {
                    suspects.addAll(suspects(table, deleted));
                }
            });
        });
        judge(suspects, moment -> report.differences.addAll(moment.differences()));
        report.stuck.addAll(sides.modes.inTurn(this::stuck));
        report.warnings.addAll(sides.numbers.warnings());
        return report;
    }

    /** Makes the following side equal to the deciding one, and returns the differences that it has found. */
    List<Difference> cure(final Collection<Wallet> wallets, final WalletMode expected) {
        final List<Difference> cured = new ArrayList<>();
        judge(wallets, moment -> {
            if (moment.mode != expected) {
                throw new IllegalStateException("the mode has changed to " + moment.mode.text() + "; read a new report");
            }
            for (final Difference difference : moment.differences()) {
                if (!difference.hasRow) { // no cure takes money away because of a mistaken DELETE
                    continue;
                }
                LOG.warn("The {} takes over the amounts of the other side. {}", expected == WalletMode.SHADOW ? "ledger" : "table",
                    difference);
                cured.add(difference);
                if (expected == WalletMode.LEDGER) {
                    sides.changes.add(difference.wallet(), difference.ledger.minus(difference.table));
                }
            }
            if (expected == WalletMode.SHADOW) {
                moment.rows.keySet().forEach(wallet -> correctLedger(wallet, moment));
                sides.bookings.forgetProblems();
            }
        });
        sides.catchUp();
        return cured;
    }

    /** Describes the committed calls that the ledger declines. Needs the turn. */
    List<String> stuck() {
        final List<String> lines = new ArrayList<>();
        sides.outbox.deliverAll().forEach((movement, problem) -> lines.add(
            "suanpan_outbox " + movement.lock() + ", suanpan_numbers " + NumberTable.key(movement.kind, movement.number) + ": " + problem));
        final List<BookingQueue.Booking> declined = new ArrayList<>();
        sides.bookings.forEachStuck(declined::add);
        sides.bookings.book(declined).forEach(booking -> lines.add("suanpan_bookings " + booking.seq + ": " + booking.problem));
        return lines;
    }

    /** Equal amounts clear only a wallet that is at rest: a call under way could hide a difference of its own size. */
    private List<Wallet> suspects(final WalletTable table, final List<Wallet> page) {
        final List<Account> before = sides.accounts.both(page);
        final Map<Wallet, Funds> busy = sides.changes.sums();
        final Map<Wallet, Funds> rows = table.readWithQueue(page, seq -> {});
        sides.bookings.forEach(booking -> Funds.add(busy, booking.movement));
        final List<Account> after = sides.accounts.both(page);
        final List<Wallet> suspects = new ArrayList<>();
        for (int i = 0; i < page.size(); i++) {
            final Wallet wallet = page.get(i);
            if (busy.containsKey(wallet) || !isAtRest(before.get(2 * i), after.get(2 * i))
                || !isAtRest(before.get(2 * i + 1), after.get(2 * i + 1))
                || !posted(after, i).minus(rows.getOrDefault(wallet, Funds.NONE)).isNone()) {
                suspects.add(wallet);
            }
        }
        return suspects;
    }

    private static boolean isAtRest(final Account before, final Account after) {
        return after == null
            || (before != null && before.version() == after.version() && after.debitsPending() == 0 && after.creditsPending() == 0);
    }

    private void judge(final Collection<Wallet> wallets, final Consumer<Moment> inTurn) {
        inPages(wallets, (table, page) -> {
            sides.requireLedger();
            sides.catchUp();
            GoLive.withPause(() -> sides.modes.inTurn(() -> {
                inTurn.accept(new Moment(table, page));
                return page;
            }));
        });
    }

    private void inPages(final Collection<Wallet> wallets, final BiConsumer<WalletTable, List<Wallet>> pages) {
        wallets.stream().distinct().collect(Collectors.groupingBy(sides::table, LinkedHashMap::new, Collectors.toList()))
            .forEach((table, all) -> {
                for (int from = 0; from < all.size(); from += WalletTable.PAGE) {
                    pages.accept(table, all.subList(from, Math.min(all.size(), from + WalletTable.PAGE)));
                }
            });
    }

    /**
     * Queues the corrections of one wallet. A stuck call may need money that the wallet has had only between two foreign changes. So the
     * first corrections also lend what all its stuck calls take, and the last ones take the loan back.
     */
    private void correctLedger(final Wallet wallet, final Moment moment) {
        final Funds row = moment.rows.get(wallet);
        if (row.balance < 0 || row.frozen < 0) {
            throw new IllegalStateException("the wallet " + wallet + " has " + row + ", but the ledger allows no debt; correct its row");
        }
        final Funds gap = row.minus(moment.expected(wallet));
        final Funds up = gap.max(moment.needed.getOrDefault(wallet, Funds.NONE).minus(moment.booked.get(wallet))).max(Funds.NONE);
        final Funds down = up.minus(gap);
        correct(sides.bookings::addFirst, Kind.FREEZE, wallet, up.frozen);
        correct(sides.bookings::addFirst, Kind.CREDIT, wallet, Math.addExact(up.balance, up.frozen));
        correct(sides.bookings::add, Kind.PAY, wallet, down.balance);
        correct(sides.bookings::add, Kind.TAKE_FROZEN, wallet, down.frozen);
    }

    private static void correct(final Consumer<Movement> queue, final Kind kind, final Wallet wallet, final long amount) {
        if (amount > 0) {
            final String number = "CORRECTION-" + UUID.randomUUID();
            queue.accept(new Movement(kind, number, number, wallet, new Share(kind == Kind.FREEZE ? wallet : wallet.outside(), amount)));
        }
    }

    private static Funds posted(final List<Account> accounts, final int wallet) {
        return new Funds(Accounts.posted(accounts.get(2 * wallet)), Accounts.posted(accounts.get(2 * wallet + 1)));
    }

    /** Both sides of some wallets after the same calls. Needs the turn. */
    private final class Moment {
        final WalletMode mode = sides.modes.mode();
        final Map<Wallet, Funds> rows;
        final Map<Wallet, Funds> booked = new LinkedHashMap<>();
        /** Changes by the stuck calls. */
        final Map<Wallet, Funds> unbooked = new HashMap<>();
        /** Money that the stuck calls take. */
        final Map<Wallet, Funds> needed = new HashMap<>();

        Moment(final WalletTable table, final List<Wallet> wallets) {
            if (mode == WalletMode.DONE) {
                throw new IllegalStateException(GoLive.IS_DONE);
            }
            if (mode == WalletMode.LEDGER) {
                sides.modes.pause();
            }
            sides.outbox.deliverAll().keySet().forEach(this::addStuck);
            final NavigableSet<Long> queued = new TreeSet<>();
            rows = table.readWithQueue(wallets, queued::add);
            rows.keySet().retainAll(new HashSet<>(wallets));
            sides.bookings.book(queued).forEach(booking -> addStuck(booking.movement));
            sides.changes.sums().forEach((wallet, change) -> rows.computeIfPresent(wallet, (key, row) -> row.plus(change)));
            final List<Account> accounts = sides.accounts.both(wallets);
            for (int i = 0; i < wallets.size(); i++) {
                booked.put(wallets.get(i), posted(accounts, i));
            }
        }

        Funds expected(final Wallet wallet) {
            return booked.get(wallet).plus(unbooked.getOrDefault(wallet, Funds.NONE));
        }

        List<Difference> differences() {
            return booked.keySet().stream().map(wallet -> new Difference(wallet, rows.get(wallet), expected(wallet)))
                .filter(difference -> !difference.table.minus(difference.ledger).isNone()).collect(Collectors.toList());
        }

        private void addStuck(final Movement movement) {
            Funds.add(unbooked, movement);
            Funds.changes(movement)
                .forEach((wallet, change) -> needed.merge(wallet, Funds.NONE.minus(change).max(Funds.NONE), Funds::plus));
        }
    }
}
