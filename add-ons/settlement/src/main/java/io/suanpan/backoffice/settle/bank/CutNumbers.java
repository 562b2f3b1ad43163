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

/** Lines of statements whose numbers name no payout that fits, but can be the beginnings of longer ones. For one hearing. */
final class CutNumbers {

    /** Lines after which they must be resolved. */
    static final int PORTION = 100_000;

    private final Map<LocalDate, Map<Long, List<Line>>> lines = new TreeMap<>();
    private int count;

    /** Line, with the payouts that it can be. */
    record Line(Verdict verdict, List<PayoutNumber> candidates) {}

    void add(final Verdict verdict) {
        lines.computeIfAbsent(verdict.number().bookDate(), date -> new HashMap<>())
            .computeIfAbsent(verdict.number().account(), cut -> new ArrayList<>())
            .add(new Line(verdict, new ArrayList<>()));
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
                    ofDate.getOrDefault(cut, List.of()).stream().filter(line -> fits(line.verdict(), hold))
                        .forEach(line -> line.candidates().add(new PayoutNumber(date, hold.debitAccountId(), false)));
                }
            });
            ofDate.values().forEach(all::addAll);
        });
        lines.clear();
        count = 0;
        all.sort(Comparator.comparingLong(line -> line.verdict().count()));
        return all;
    }

    /** A return can lack the bank's fee. */
    static boolean fits(final Verdict line, final Transfer hold) {
        return line.status() == Evidence.CREDIT ? line.amount() <= hold.amount() && line.amount() >= hold.amount() - line.amount()
            : line.amount() == hold.amount();
    }
}
