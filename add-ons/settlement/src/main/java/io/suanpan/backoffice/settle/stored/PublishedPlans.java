package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.calculation.BankCalendar;
import io.suanpan.backoffice.settle.calculation.Cycle;
import io.suanpan.backoffice.settle.calculation.Terms;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reader of the plans, calendars and terms that the {@link PlanPublisher} has written. It caches them. One thread. */
final class PublishedPlans {
    private static final int VERSIONS_A_READ = 16;

    private final Records books;
    private final Map<UUID, Optional<Transfer>> known = new HashMap<>();

    /** Terms of a merchant in the plan with a control account. */
    record Published(long control, long reserveAccount, Terms terms) {}

    PublishedPlans(final Records books) {
        this.books = books;
    }

    /** Null = no end-of-day run has published any. */
    Published terms(final long account) {
        return newest(PlanPublisher.Kind.TERMS, account, 0).map(notice -> new Published(notice.debitAccountId(),
            notice.userData128().getMostSignificantBits(),
            new Terms("", new Cycle(Cycle.Kind.values()[notice.userData32() >> Short.SIZE], (char) notice.userData32()),
                notice.userData128().getLeastSignificantBits(), notice.userData64() >> Short.SIZE, (char) notice.userData64(), false, -1)))
            .orElse(null);
    }

    /** Control accounts of the plans of the end-of-day run; none if one of them is not published. */
    List<Long> plans() {
        final int count = newest(PlanPublisher.Kind.PLAN, 1, 0).map(Transfer::userData32).orElse(0);
        final List<Long> controls = IntStream.rangeClosed(1, count).mapToObj(place -> newest(PlanPublisher.Kind.PLAN, place, 0))
            .flatMap(Optional::stream).map(Transfer::debitAccountId).toList();
        return controls.size() == count ? controls : List.of();
    }

    /** First payday for the proceeds of a book date whose settlement is still to come; null = none is known. */
    LocalDate payday(final Published of, final LocalDate proceeds, final LocalDate settled) {
        final Cycle cycle = of.terms.cycle();
        final LocalDate first = Collections.max(List.of(proceeds, settled.plusDays(1)));
        final long reach = PlanPublisher.reachDays(cycle.number());
        final BankCalendar calendar = new BankCalendar(new TreeSet<>(), first.minusDays(reach).datesUntil(first.plusDays(reach + 1))
            .filter(day -> has(of.control, day, UUID::getMostSignificantBits)).collect(Collectors.toCollection(TreeSet::new)),
            new TreeSet<>());
        return first.datesUntil(first.plusDays(reach))
            .filter(date -> !cycle.cutoff(date, calendar).isBefore(proceeds)
                && cycle.cutoff(date, calendar).isAfter(cycle.cutoff(date.minusDays(1), calendar)))
            .findFirst().map(date -> workingDay(of.control, date.plusDays(1))).orElse(null);
    }

    /** First day from a date on which the bank pays; null = the calendar does not reach there. */
    LocalDate workingDay(final long control, final LocalDate date) {
        return date.datesUntil(date.plusYears(1)).filter(day -> !has(control, day, UUID::getLeastSignificantBits)).findFirst()
            .filter(day -> block(control, day).isPresent()).orElse(null);
    }

    private boolean has(final long control, final LocalDate day, final ToLongFunction<UUID> bits) {
        return block(control, day).filter(notice -> (bits.applyAsLong(notice.userData128()) >>> (day.toEpochDay() % Long.SIZE) & 1) != 0)
            .isPresent();
    }

    private Optional<Transfer> block(final long control, final LocalDate day) {
        return newest(PlanPublisher.Kind.CALENDAR, control, Math.max(0, day.toEpochDay()) / Long.SIZE);
    }

    private Optional<Transfer> newest(final PlanPublisher.Kind kind, final long subject, final long block) {
        return known.computeIfAbsent(PlanPublisher.id(kind, subject, block, 0), any -> {
            final List<Transfer> versions = new ArrayList<>();
            while (versions.isEmpty() || versions.get(versions.size() - 1).result() != Reason.NOT_FOUND) {
                versions.addAll(books.records(IntStream.range(versions.size(), versions.size() + VERSIONS_A_READ)
                    .mapToObj(version -> PlanPublisher.id(kind, subject, block, version)).toList()));
            }
            return versions.stream().takeWhile(version -> version.result() != Reason.NOT_FOUND)
                .filter(version -> version.result() == Reason.OK).reduce((earlier, later) -> later);
        });
    }
}
