package io.suanpan.backoffice.settle.bank;

import io.suanpan.backoffice.settle.stored.Evidence;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Bank statement lines whose payout id may be truncated. It finds the payouts whose ids begin that way, and whose amounts match. For one
 * {@link PayoutStatusUpdater}.
 */
final class TruncatedIds {

    /** Lines after which they must be resolved. */
    static final int BATCH = 100_000;

    private final Map<LocalDate, Map<Long, List<Line>>> lines = new TreeMap<>();
    private int count;

    /** Line, with the payouts that it can be. */
    record Line(ReportedStatus reported, List<PayoutNumber> candidates) {}

    void add(final ReportedStatus reported) {
        lines.computeIfAbsent(reported.number().bookDate(), date -> new HashMap<>())
            .computeIfAbsent(reported.number().account(), cut -> new ArrayList<>())
            .add(new Line(reported, new ArrayList<>()));
        count++;
    }

    int count() {
        return count;
    }

    /** Reads the payouts of the lines' dates, and forgets the lines. */
    List<Line> resolve(final Runs runs) {
        final List<Line> all = new ArrayList<>();
        lines.forEach((date, ofDate) -> {
            runs.payouts(runs.of(date), hold -> {
                for (long cut = hold.debitAccountId() / 10; cut > 0; cut /= 10) {
                    ofDate.getOrDefault(cut, List.of()).stream().filter(line -> fits(line.reported(), hold))
                        .forEach(line -> line.candidates().add(new PayoutNumber(date, hold.debitAccountId(), false)));
                }
            });
            ofDate.values().forEach(all::addAll);
        });
        lines.clear();
        count = 0;
        all.sort(Comparator.comparingLong(line -> line.reported().count()));
        return all;
    }

    /** A return can lack the bank's fee. */
    static boolean fits(final ReportedStatus line, final Transfer hold) {
        return line.status() == Evidence.CREDIT ? line.amount() <= hold.amount() && line.amount() >= hold.amount() - line.amount()
            : line.amount() == hold.amount();
    }
}
