package io.suanpan.backoffice.night;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.parts.Receiver;
import io.suanpan.backoffice.reconcile.Movement;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.reconcile.ReconcileSettings;
import io.suanpan.backoffice.settle.confirm.Origins;
import io.suanpan.backoffice.settle.plan.Codes;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.OrderSteps;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.past.PostingRow;
import io.suanpan.input.bill.Bill;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Movements of a channel's account on one book date, each with its order number. For one use. */
final class ChannelRows implements Movement.Source {
    private static final Set<OrderEvent.Kind> UNDOINGS = Set.of(OrderEvent.Kind.CAPTURE_FAILED, OrderEvent.Kind.REVERSAL,
        OrderEvent.Kind.REFUND_FAILED);
    private static final int MOST_HOLDS = 100_000;
    /** Each posting costs some reads. */
    private static final int MOST_FOLLOWED = 100_000;

    private final Books books;
    private final Channel channel;
    private final long account;
    private final LocalDate date;
    private final DayPostings days;
    private final DuplicatePayments repeats;
    private final ReconcileProgress progress;
    private final ChannelTotal total;
    private final boolean matchesByChannelNumbers;
    /** True if bills before the first date have confirmed money, and their fingerprints would still count. */
    private final boolean lacksEarlierRows;
    private final Predicate<Movement> isCompared;
    /** The same for all channels with the account. */
    private final List<Predicate<Movement>> isComparedBy;
    private final Map<Integer, Unbilled> unbilled = new ConcurrentHashMap<>();
    /** References of the newest holds. */
    private final Map<UUID, String> holds = new HashMap<>();
    private Receiver<Movement> listener;

    /** Postings of one transfer code that no row can confirm. Any thread. */
    private static final class Unbilled {
        final Set<Long> accounts = new HashSet<>();
        final List<Transfer> first = new ArrayList<>();

        synchronized void add(final Transfer posting) {
            accounts.add(posting.creditAccountId());
            if (first.size() <= MOST_FOLLOWED) {
                first.add(posting);
            }
        }
    }

    /** Without {@code days}, it reads the account's statement. */
    ChannelRows(final Books books, final Channel channel, final List<Channel> siblings, final LocalDate date, final DayPostings days,
        final DuplicatePayments repeats, final ChannelTotal total, final boolean skipsBills, final ReconcileProgress progress) {
        this.lacksEarlierRows = skipsBills && date.isBefore(channel.firstDate().plusDays(RowFingerprints.DAYS));
        this.isCompared = comparedBy(channel, date);
        this.isComparedBy = siblings.stream().map(each -> comparedBy(each, date)).toList();
        this.matchesByChannelNumbers = new BookedNumbers(books, channel).areCompared();
        this.total = total;
        this.books = books;
        this.channel = channel;
        this.account = channel.account();
        this.date = date;
        this.days = days;
        this.repeats = repeats;
        this.progress = progress;
    }

    @Override
    public void read(final Receiver<Movement> target) throws IOException {
        listener = target;
        final DayPostings.Range range = days == null ? null : DayPostings.range(books, date, date);
        if (range != null && range.lastClosedDate() == range.firstDate() && DayPostings.isWorthReading(books, range, id -> id == account)) {
            days.read(books, range, channel.money().ledger(), "reading our postings", Part::new);
            return;
        }
        final Map<UUID, OrderName> orders = new HashMap<>();
        new AccountRows(books, account).read(date, progress, page -> {
            orders.clear();
            orders.putAll(OrderSteps.orders(books, page));
        }, row -> pass(row, referenceInTurn(row), orders.get(row.id()), true));
    }

    @Override
    public Set<Id128> failedHolds(final List<Id128> ids) {
        return books.since(0).records(ids.stream().map(Corrections::uuid).toList()).stream()
            .filter(hold -> hold.status().equals("expired") || hold.status().equals("released")).map(hold -> Id128.of(hold.id()))
            .collect(Collectors.toSet());
    }

    /**
     * Amounts that accounts hold of what the channel's account has paid to merchants, and no row can confirm, by transfer codes. Empty as
     * amounts = they are not known.
     */
    Map<Integer, Map<Long, Long>> unbilled(final Merchants merchants) {
        final Map<Integer, Map<Long, Long>> held = new TreeMap<>();
        final boolean isFollowed = !channel.ignored().contains(ChannelExceptions.UNBILLED);
        unbilled.forEach((code, postings) -> {
            final Set<Long> payees = merchants.payees(postings.accounts);
            if (!payees.isEmpty()) {
                held.put(code, new TreeMap<>());
            }
            if (isFollowed && postings.first.size() <= MOST_FOLLOWED) {
                postings.first.stream().filter(each -> payees.contains(each.creditAccountId()))
                    .forEach(each -> Weights.mostHeld(Origins.follow(books, List.of(each)), Map.of(each.creditAccountId(), each.amount()))
                        .forEach((holder, amount) -> held.get(code).merge(holder, amount, Long::sum)));
            }
        });
        held.values().forEach(amounts -> amounts.keySet().retainAll(merchants.payees(amounts.keySet())));
        return held;
    }

    /** The end-of-day run's own transfers belong to earlier bills. */
    static boolean isOfNight(final Transfer row) {
        return row.userData128().equals(BillRules.MARK) || row.userData128().equals(BankRules.MARK);
    }

    private static Predicate<Movement> comparedBy(final Channel channel, final LocalDate date) {
        final ReconcileSettings settings = channel.settings(date, null);
        final Bill bill = channel.format().bill(channel.money().currency());
        return movement -> movement.isComparedMoney(settings, bill);
    }

    private void pass(final StatementRow row, final String reference, final OrderName order, final boolean mayBeByChannel)
        throws IOException {
        if (isOfNight(row) || row.isConfirmation() || row.isPartialRelease()) { // such a hold is still pending
            total.onBeside(row);
            return;
        }
        final String kind = Movement.kind(Codes.role(row), Codes.step(row), row.kind(), row.debitAccountId() == account);
        final String step = step(row, order, mayBeByChannel);
        final Movement movement = new Movement(Id128.of(row.id()), kind, row.debitAccountId() == account, row.code(), row.amount(),
            Id128.of(row.userData128()), row.userData64(), reference, step, row.timestampNs(), row.sequence(), order,
            matchesByChannelNumbers ? call(books, row) : row.sequence());
        if (!isCompared.test(movement)) {
            total.onBeside(row);
            if (movement.isDebit() && PastBalances.isPosting(row) && row.amount() > 0
                && isComparedBy.stream().noneMatch(each -> each.test(movement))) {
                unbilled.computeIfAbsent(row.code(), _ -> new Unbilled()).add(row);
            }
        } else if (!PastBalances.isPosting(row)) {
            return; // the reversal of a hold in the channel's favour is no refund
        }
        listener.take(movement);
    }

    /** A failure or a reversal counts as a part of the capture or refund that it undoes, so that it explains no other. */
    static long call(final Books books, final Transfer posting) {
        final boolean undoes = posting.step() != null && UNDOINGS.contains(posting.step()) && posting.kind().equals("refund");
        final Transfer undone = undoes ? books.record(posting.otherId()) : posting;
        return undone.step() == null || undone.step() == OrderEvent.Kind.PAYMENT ? posting.sequence() : undone.sequence();
    }

    private String step(final StatementRow row, final OrderName order, final boolean mayBeByChannel) {
        if (row.step() == OrderEvent.Kind.CAPTURE && order != null && PastBalances.isPosting(row)
            && ((mayBeByChannel && ChannelCaptures.mayBeRepeat(books, row, order, matchesByChannelNumbers))
                || (lacksEarlierRows && ChannelCaptures.mayRepeatOneBefore(books, row, order, channel.firstDate())))) {
            return Movement.DOUBTFUL_CAPTURE;
        }
        return row.debitAccountId() == account && row.isOneOfSeveral() ? Movement.PART : OrderSteps.disputeNumber(books, row, order);
    }

    /** Finds the reference of a row, or that of its hold, and searches for its repeats. The rows must come in their order. */
    private String referenceInTurn(final StatementRow row) {
        String reference = Objects.requireNonNullElse(row.reference(), "");
        if (row.kind().equals("hold")) {
            if (holds.size() == MOST_HOLDS) {
                holds.clear();
            }
            holds.put(row.id(), reference);
        } else if (reference.isEmpty() && (row.kind().equals("capture") || row.kind().equals("release") || row.reversed().equals("hold"))) {
            reference = holds.containsKey(row.otherId()) ? holds.get(row.otherId()) : referenceOf(row.otherId());
        }
        repeats.onRow(row, reference);
        return reference;
    }

    /** In earlier releases, only the row of a statement has the reference. */
    private String referenceOf(final UUID holdId) {
        final Transfer hold = books.records(List.of(holdId)).get(0);
        final StatementRow row = hold.result() != Reason.OK ? null
            : new AccountRows(books, account).first(Statement.of(account).fromNs(hold.timestampNs()));
        return row == null || !row.id().equals(holdId) || row.reference() == null ? "" : row.reference();
    }

    /** The row of a call on an order needs no other, so its worker passes it on. */
    private final class Part implements DayPostings.Reader {
        private final List<StatementRow> ofCommands = new ArrayList<>();

        @Override
        public void onRow(final PostingRow posting) {
            if ((posting.debitAccountId() != account && posting.creditAccountId() != account) || posting.isConfirmation()) {
                return;
            }
            final StatementRow row = DayPostings.statementRow(posting, account);
            if (row.step() == null) {
                ofCommands.add(row);
                return;
            }
            try {
                pass(row, posting.reference(), DayPostings.order(posting),
                    row.step() == OrderEvent.Kind.CAPTURE && DayPostings.isByChannel(posting, account));
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void onEnd() throws IOException {
            for (final StatementRow row : ofCommands) {
                pass(row, referenceInTurn(row), null, false);
            }
        }
    }
}
