package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.calculation.Line;
import io.suanpan.backoffice.settle.calculation.Terms;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.OrderName;
import io.suanpan.text.JsonBytes;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Payouts and terms as JSON, from what the settlements have left in the ledger. It calculates no amount again. For one request. */
public final class PayoutView {
    /** Newest marks of a plan that a request reads. */
    static final int MARKS = 1_000;
    /** Marks among which the beginning of a run that has not ended stands. */
    private static final int NEWEST_MARKS = 64;
    private static final int DATES_A_PAGE = 400;
    /** Dates that are searched for the newest payout of a monthly cycle. */
    private static final int NEWEST_DATES = 36;
    private static final int NOTES_A_PAGE = 2_000;
    /** A plan needs a number of ISO 4217. */
    private static final int LAST_CURRENCY = 999;

    private final Source books;
    private final JsonBytes json;
    private final PayoutReader reader;
    private final PublishedPlans notices;
    /** By control account. */
    private final Map<Long, Runs> newestRuns = new HashMap<>();

    /**
     * Balances of an account.
     *
     * @param free balance less holds
     */
    public record Money(int ledger, long free, long unconfirmed) {}

    /** Books of a node. */
    public interface Source extends Records {
        /** Newest credits of an account up to a time; 0 = up to now. None if there is no such account. */
        List<Transfer> credits(long account, long toNs, int most);

        /** Null = there is no such account. */
        Money money(long account);

        /** Ledgers that have accounts. */
        List<Integer> ledgers();

        /** Order of a record; null = none is known. */
        OrderName order(UUID id);
    }

    public PayoutView(final Source books, final JsonBytes json) {
        this.books = books;
        this.json = json;
        reader = new PayoutReader(books);
        notices = new PublishedPlans(books);
    }

    /** Writes the fields of a payout. Returns false if there is none. */
    public boolean write(final PayoutNumber number) {
        final Transfer record = books.record(number.holdId());
        if (isOf(number, record)) {
            write(number, record);
        }
        return isOf(number, record);
    }

    /** Writes the payouts of an account, newest first. Returns the epoch day at which the next page begins; 0 = there is none. */
    public long writeOfAccount(final long account, final long firstDay, final long lastDay, final int limit) {
        final List<PayoutNumber> numbers = LongStream.iterate(lastDay, day -> day >= firstDay, day -> day - 1).limit(DATES_A_PAGE)
            .mapToObj(day -> new PayoutNumber(LocalDate.ofEpochDay(day), account, false)).toList();
        final List<Transfer> records = new ArrayList<>();
        json.name("payouts").startArray();
        int read = 0;
        for (int written = 0; read < numbers.size() && written < limit; read++) {
            if (read == records.size()) { // each read is as large as all before it, so a short page stays cheap
                records.addAll(books.records(numbers.stream().skip(read).limit(limit + 1L + read).map(PayoutNumber::holdId).toList()));
            }
            written += add(numbers.get(read), records.get(read));
        }
        json.endArray();
        return lastDay - read < firstDay ? 0 : lastDay - read;
    }

    /** Writes the payouts of all merchants, newest first. Returns the time at which the next page begins; 0 = there is none. */
    public long writeAll(final long firstDay, final long toNs, final int limit, final Predicate<PayoutNumber> isWanted) {
        final List<Transfer> notes = books.ledgers().stream().filter(ledger -> ledger > 0 && ledger <= LAST_CURRENCY)
            .flatMap(ledger -> books.credits(NoteAccount.account(ledger), toNs, NOTES_A_PAGE).stream())
            .sorted(Comparator.comparingLong(note -> -note.timestampNs())).limit(NOTES_A_PAGE)
            .takeWhile(note -> note.bookDate() != null && note.bookDate().toEpochDay() > firstDay).toList();
        json.name("payouts").startArray();
        int read = 0;
        for (int written = 0; read < notes.size() && written < limit; read++) {
            final PayoutNumber number = Breakdown.payoutOf(notes.get(read).id());
            if (number != null && number.bookDate().toEpochDay() >= firstDay && isWanted.test(number)) {
                written += add(number, books.record(number.holdId()));
            }
        }
        json.endArray();
        return read == notes.size() && read < NOTES_A_PAGE ? 0 : notes.get(read - 1).timestampNs() - 1;
    }

    /** Writes the terms of a merchant, if an end-of-day run has published them, with the next payday for the proceeds of a book date. */
    public void writeTerms(final long account, final LocalDate proceeds) {
        final PublishedPlans.Published found = notices.terms(account);
        if (found == null) {
            return;
        }
        final Terms terms = found.terms();
        final LocalDate settled = new Runs(books, found.control(), MARKS, 0).settled();
        json.name("terms").startObject().name("cycle").text(word(terms.cycle().kind())).name("number").plain(terms.cycle().number());
        amount("minimum", terms.minimum());
        json.name("reserve_ppm").plain(terms.reservePpm()).name("reserve_days").plain(terms.reserveDays());
        if (found.reserveAccount() != 0) {
            json.name("reserve_account_id").unsigned(found.reserveAccount());
        }
        final Transfer unpaid = books.record(SettlementStep.ARREARS.id(settled, account));
        final boolean isHeldBack = unpaid.result() == Reason.OK && UnpaidReason.of(unpaid) != UnpaidReason.WAITING;
        if (isHeldBack) {
            json.name("held_back").text(word(UnpaidReason.of(unpaid)));
        }
        final LocalDate payday = notices.payday(found, proceeds, settled);
        if (payday != null && !isHeldBack) {
            json.name("payday").text(payday.toString());
        }
        json.endObject();
    }

    /** Writes what an account has now: what is available, what is not due, and what waits for which reason. */
    public void writeMoney(final long account, final LocalDate today) {
        final Money money = books.money(account);
        if (money == null) {
            return;
        }
        final List<Claim> claims = money.unconfirmed == 0 ? List.of() : waiting(account, money.ledger, today);
        final long waiting = Math.min(money.unconfirmed, Claim.sum(claims));
        json.name("money").startObject();
        amount("available", money.free - money.unconfirmed);
        amount("unconfirmed", money.unconfirmed);
        amount("not_due", money.unconfirmed - waiting);
        amount("waiting", waiting);
        writeClaims("waiting_for", account, claims.stream().sorted(Comparator.comparingLong(claim -> -claim.amount()))
            .limit(Breakdown.MOST_CLAIMS).toList());
        json.endObject();
    }

    /** The open claims, and the sources for which the newest settlement has waited. */
    private List<Claim> waiting(final long account, final int ledger, final LocalDate today) {
        final Sources sources = Sources.ofAccount(books, books.credits(NoteAccount.author(ledger), 0, 1).stream().findAny().orElse(null),
            account);
        final Stream<Claim> ofSources = IntStream.rangeClosed(1, NEWEST_DATES)
            .mapToObj(days -> new PayoutNumber(today.minusDays(days), account, false))
            .map(number -> books.record(number.holdId())).filter(record -> record.result() == Reason.OK).limit(1)
            .map(record -> Breakdown.read(books, PayoutRecord.of(record).controlAccount(), PayoutNumber.ofStep(record.id(), account)))
            .filter(Objects::nonNull).flatMap(parts -> parts.claims().stream())
            .filter(claim -> claim.cause().isOfSource() && !sources.covers(claim.source(), claim.since()));
        return Stream.concat(sources.claims().stream().filter(claim -> claim.amount() > 0), ofSources).toList();
    }

    private static boolean isOf(final PayoutNumber number, final Transfer record) {
        return !number.isFile() && record.result() == Reason.OK
            && (record.debitAccountId() == number.account() || record.creditAccountId() == number.account());
    }

    private int add(final PayoutNumber number, final Transfer record) {
        if (!isOf(number, record)) {
            return 0;
        }
        json.startObject();
        write(number, record);
        json.endObject();
        return 1;
    }

    private void write(final PayoutNumber number, final Transfer record) {
        final PayoutRecord data = PayoutRecord.of(record);
        json.name("id").text(number.toString()).name("account_id").unsigned(number.account()).name("ledger").plain(record.ledger())
            .name("book_date").text(number.bookDate().toString()).name("amount").unsigned(record.amount())
            .name("timestamp").unsigned(record.timestampNs()).name("takings_until").unsigned(data.nextStatementNs())
            .name("own_id_prefix").text(SettlementStep.idPrefix());
        if (record.amount() == 0) {
            json.name("state").text("carried");
        } else {
            final Payout payout = reader.complete(List.of(new Payout(number, record))).get(0);
            final LocalDate payday = notices.workingDay(data.controlAccount(), record.bookDate());
            final boolean isReserved = payout.state() == PayoutState.WRITTEN && isBegun(data.controlAccount(), number.bookDate());
            json.name("state").text(isReserved ? "reserved" : word(payout.state())).name("payday")
                .text(Objects.requireNonNullElse(payday, record.bookDate()).toString());
            if (payout.state().freesMoney()) {
                Stream.of(SettlementStep.GIVE_BACK, SettlementStep.RETURN).flatMap(step -> reader.done(payout, step).stream())
                    .mapToLong(Transfer::timestampNs)
                    .max().ifPresent(timeNs -> json.name("back_at").unsigned(timeNs));
            }
            if (payout.state() == PayoutState.GIVEN_BACK) {
                json.name("given_back_because").text(whyGivenBack(payout));
            }
        }
        writeLines(number, record, data);
    }

    /** A bank rejects only what its file has. No file has a hold that was released before its run ended, or made after that. */
    private String whyGivenBack(final Payout payout) {
        final List<Transfer> releases = reader.done(payout, SettlementStep.GIVE_BACK);
        if (releases.isEmpty()) {
            return payout.isCaptured() ? "rejected" : "released";
        }
        final Run run = new Runs(books, payout.controlAccount(), NEWEST_MARKS, releases.getFirst().timestampNs())
            .of(payout.number.bookDate());
        return run != null && run.settledNs() < payout.hold.timestampNs() ? "withdrawn" : "rejected";
    }

    /** Returns true if the newest run of a plan is that of a date, and has not ended. It then has no bank file. */
    private boolean isBegun(final long control, final LocalDate date) {
        final Run run = newestRuns.computeIfAbsent(control, _ -> new Runs(books, control, NEWEST_MARKS, 0)).of(date);
        return run != null && run.state() == Run.State.BEGUN;
    }

    private void writeLines(final PayoutNumber number, final Transfer record, final PayoutRecord data) {
        final Breakdown parts = Breakdown.read(books, data.controlAccount(), number);
        final List<Transfer> moves = books
            .records(Stream.of(SettlementStep.RELEASE, SettlementStep.KEEP)
                .map(step -> step.id(number.bookDate(), number.account())).toList());
        final long[] reserve = moves.stream().mapToLong(move -> move.result() == Reason.OK ? move.amount() : 0).toArray();
        moves.stream().filter(move -> move.result() == Reason.OK).findAny().ifPresent(move -> json.name("reserve_account_id")
            .unsigned(move.debitAccountId() == number.account() ? move.creditAccountId() : move.debitAccountId()));
        final long due = data.due();
        final long withheld = parts == null ? 0 : parts.withheld();
        json.name("lines").startObject();
        if (parts == null && reserve[0] == 0 && reserve[1] == 0 && record.amount() != due
            && books.credits(number.account(), record.timestampNs(), 1).isEmpty()) {
            // The node has forgotten that time, so the difference can be a reserve.
            amount("due", due);
            amount(Line.OTHER.column(), record.amount() - due);
            json.endObject().name("withheld_for").startArray().endArray();
            return;
        }
        if (parts == null) {
            amount("due", due);
        } else {
            amount(Line.BROUGHT_FORWARD.column(), due - parts.lines().values().stream().mapToLong(Long::longValue).sum());
            new TreeMap<>(parts.lines()).forEach((line, sum) -> amount(line.column(), sum));
        }
        amount(Line.RESERVE_RELEASED.column(), reserve[0]);
        amount(Line.RESERVE_KEPT.column(), -reserve[1]);
        amount("withheld", -withheld);
        final long carried = due + reserve[0] - reserve[1] - withheld - record.amount();
        amount(Line.CARRIED_FORWARD.column(), -carried);
        json.endObject();
        if (record.amount() == 0) {
            json.name("carried_because").text(withheld > 0 ? "withheld" : switch (Long.signum(carried)) {
                case -1 -> "debt";
                case 0 -> "nothing_due";
                default -> "below_minimum";
            });
        }
        writeClaims("withheld_for", number.account(), parts == null ? List.of() : parts.claims());
    }

    private void writeClaims(final String name, final long account, final List<Claim> claims) {
        json.name(name).startArray();
        for (final Claim claim : claims) {
            json.startObject().name("cause").text(claim.cause().text()).name("amount").unsigned(claim.amount()).name("since")
                .text(claim.since().toString());
            if (claim.source() != 0 && claim.source() != account) {
                json.name("source_account_id").unsigned(claim.source());
            }
            final OrderName order = claim.posting().equals(Claim.NONE) ? null : books.order(claim.posting());
            if (order != null) {
                json.name("order_number").escaped(order.number());
            }
            if (order != null && !order.scope().isEmpty()) {
                json.name("scope").escaped(order.scope());
            }
            json.endObject();
        }
        json.endArray();
    }

    private void amount(final String name, final long amount) {
        json.name(name).sum(BigInteger.valueOf(amount));
    }

    private static String word(final Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
