package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.stored.Arrears;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Payout;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.PayoutReader;
import io.suanpan.backoffice.settle.stored.PayoutRecord;
import io.suanpan.backoffice.settle.stored.Remark;
import io.suanpan.backoffice.settle.stored.ReturnsByHand;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.Step;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a merchant's earlier payouts: against the transfers from the bank account since its last settlement, and those of another plan
 * for all that holds it back. One thread.
 */
final class EarlierPayouts {
    /** Days whose records one request reads. */
    private static final int DAYS = 45;

    private final Books books;
    private final Schedule schedule;
    private final long control;
    private final boolean isBooking;
    private final Map<Long, Runs> formerRuns = new HashMap<>();

    EarlierPayouts(final Books books, final Schedule schedule, final boolean isBooking) {
        this.books = books;
        this.schedule = schedule;
        this.control = schedule.plan.controlAccount();
        this.isBooking = isBooking;
    }

    /** Returns the settlement with the payouts that need an operator. It has failed if one of them suspends the merchant. */
    Slip check(final Slip slip) {
        final Takings takings = slip.takings();
        final long merchant = slip.merchant().account();
        final Transfer last = takings.endsAtStart && takings.balance() > 0 ? beforeStart(merchant) : takings.ofFormerPlan();
        if (last == null && takings.fromBank.isEmpty() && takings.cameBack.isEmpty()) {
            return slip;
        }
        final Runs runs = last == null ? schedule.runs
            : formerRuns.computeIfAbsent(PayoutRecord.of(last).controlAccount(), id -> new Runs(books, id));
        final List<LocalDate> dates = Stream.concat(ReturnsByHand.dates(runs, schedule.date).stream(),
            last == null ? Stream.empty() : ReturnsByHand.dates(runs, Step.date(last.id())).stream()).distinct().toList();
        final List<StatementRow> rows = last == null ? takings.fromBank
            : ReturnsByHand.rows(books, dates, merchant, PayoutRecord.of(last).nextStatementNs());
        if (rows == null) {
            return slip.failed(Arrears.UNCLEAR_PAYOUT,
                "the node lacks postings since its last settlement, which can repeat a returned payout. Rebuild the history");
        }
        final List<LocalDate> ofOthers = new ArrayList<>(takings.cameBack);
        runs.all().stream().filter(run -> last != null && runs.isWatched(run, Remark.HARMLESS)).map(Run::bookDate).forEach(ofOthers::add);
        final List<Payout> payouts = read(ofOthers, merchant);
        final String problem = ReturnsByHand.after(books, isBooking ? schedule.plan : null, dates, merchant, rows, payouts::add);
        final Map<PayoutNumber, Payout> unclear = new LinkedHashMap<>();
        Stream.concat(slip.claims().unclearPayouts().stream(), payouts.stream()).forEach(payout -> unclear.put(payout.number, payout));
        return slip.with(new Slip.OpenClaims(List.copyOf(unclear.values()), slip.claims().ofHeldChannels()))
            .failed(Arrears.UNCLEAR_PAYOUT, payouts.stream().filter(this::holdsBack).findFirst().map(this::describe).orElse(problem));
    }

    /** Later runs find the claims of a payout only among their own plan's runs. */
    private boolean holdsBack(final Payout payout) {
        return payout.holdsBackMerchant()
            || (!payout.claims().isEmpty() && (payout.controlAccount() != control || schedule.runs.of(payout.number.bookDate()) == null));
    }

    private String describe(final Payout payout) {
        final long plan = payout.controlAccount();
        return "payout " + payout.number + (plan == control ? "" : " of the plan with control-account " + plan) + ": "
            + Objects.toString(payout.problem(), payout.question());
    }

    /** Payouts that other plans have made on some dates. */
    private List<Payout> read(final List<LocalDate> dates, final long merchant) {
        return new PayoutReader(books).complete(records(dates.stream().distinct(), merchant)
            .filter(hold -> hold.amount() > 0 && PayoutRecord.of(hold).controlAccount() != control)
            .map(hold -> new Payout(PayoutNumber.ofStep(hold.id(), merchant), hold)).collect(Collectors.toCollection(ArrayList::new)));
    }

    /** The last record of a merchant whose rows the plan's start has left unread; null = no plan has settled it. */
    private Transfer beforeStart(final long merchant) {
        final LocalDate oldest = books.pages(List.of(Statement.of(merchant).limit(Takings.FIRST_ROWS))).get(0).rows().stream()
            .map(StatementRow::bookDate).filter(Objects::nonNull).findFirst().orElse(schedule.plan.start().minusDays(Books.PORTION));
        for (LocalDate end = schedule.plan.start(); end.isAfter(oldest); end = end.minusDays(DAYS)) {
            final Transfer last = records(end.minusDays(DAYS).datesUntil(end), merchant).reduce((older, newer) -> newer).orElse(null);
            if (last != null) {
                return last;
            }
        }
        return null;
    }

    private Stream<Transfer> records(final Stream<LocalDate> dates, final long merchant) {
        return books.records(dates.map(date -> Step.PAYOUT.id(date, merchant)).toList()).stream()
            .filter(record -> record.result() == Reason.OK);
    }
}
