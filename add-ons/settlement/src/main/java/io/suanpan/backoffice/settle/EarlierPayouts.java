package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.ManualReturns;
import io.suanpan.backoffice.settle.stored.Payout;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.PayoutReader;
import io.suanpan.backoffice.settle.stored.PayoutRecord;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.RunAttribute;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.Step;
import io.suanpan.backoffice.settle.stored.UnpaidReason;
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
 * Checks whether an earlier payout suspends a merchant. It looks for manual returns since the last settlement, and for unclear payouts of
 * the merchant's former plan. One thread.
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
    MerchantSettlement check(final MerchantSettlement settlement) {
        final Proceeds proceeds = settlement.proceeds();
        final long merchant = settlement.merchant().account();
        final Transfer last = proceeds.endsAtStart && proceeds.balance() > 0 ? beforeStart(merchant) : proceeds.ofFormerPlan();
        if (last == null && proceeds.fromBank.isEmpty() && proceeds.cameBack.isEmpty()) {
            return settlement;
        }
        final Runs runs = last == null ? schedule.runs
            : formerRuns.computeIfAbsent(PayoutRecord.of(last).controlAccount(), id -> new Runs(books, id));
        final List<LocalDate> dates = Stream.concat(ManualReturns.dates(runs, schedule.date).stream(),
            last == null ? Stream.empty() : ManualReturns.dates(runs, Step.date(last.id())).stream()).distinct().toList();
        final List<StatementRow> rows = last == null ? proceeds.fromBank
            : ManualReturns.rows(books, dates, merchant, PayoutRecord.of(last).nextStatementNs());
        if (rows == null) {
            return settlement.failed(UnpaidReason.UNCLEAR_PAYOUT,
                "the node lacks postings since its last settlement, which can repeat a returned payout. Rebuild the history");
        }
        final List<LocalDate> ofOthers = new ArrayList<>(proceeds.cameBack);
        runs.all().stream().filter(run -> last != null && runs.isWatched(run, RunAttribute.HARMLESS)).map(Run::bookDate)
            .forEach(ofOthers::add);
        final List<Payout> payouts = read(ofOthers, merchant);
        final String problem = ManualReturns.after(books, isBooking ? schedule.plan : null, dates, merchant, rows, payouts::add);
        final Map<PayoutNumber, Payout> unclear = new LinkedHashMap<>();
        Stream.concat(settlement.claims().unclearPayouts().stream(), payouts.stream())
            .forEach(payout -> unclear.put(payout.number, payout));
        return settlement.with(new MerchantSettlement.OpenClaims(List.copyOf(unclear.values()), settlement.claims().ofHeldChannels()))
            .failed(UnpaidReason.UNCLEAR_PAYOUT, payouts.stream().filter(this::holdsBack).findFirst().map(this::describe).orElse(problem));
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
        final LocalDate oldest = books.pages(List.of(Statement.of(merchant).limit(Proceeds.FIRST_ROWS))).get(0).rows().stream()
            .map(StatementRow::bookDate).filter(Objects::nonNull).findFirst().orElse(schedule.plan.start().minusDays(Books.BATCH));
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
