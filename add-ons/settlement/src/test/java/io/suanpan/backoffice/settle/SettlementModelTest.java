package io.suanpan.backoffice.settle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.testkit.TestLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random weeks of random merchants, compared with a model that keeps each day's proceeds in a list and never looks at a balance. */
@Tag(Campaign.SCALED)
class SettlementModelTest {
    private static final List<String> CYCLES = List.of("T+0", "T+1", "T+2", "T+7", "weekly wednesday", "weekly sunday", "monthly 1",
        "monthly 31");
    private static final int MERCHANTS = 16;
    private static final int DAYS = 40;

    @TempDir
    private Path directory;

    private final Set<LocalDate> holidays = new TreeSet<>();
    private SplittableRandom random;

    @Test
    void shouldPayAsTheModelDoes() throws IOException {
        random = new SplittableRandom(Seeds.next(getClass()));
        for (int world = 0; world < Campaign.size(1, 3); world++) {
            try (TestLedger ledger = TestLedger.open()) {
                run(new Acquirer(ledger, directory, Acquirer.FIRST_DAY.plusDays(random.nextInt(400)), ""));
            }
        }
    }

    private void run(final Acquirer books) throws IOException {
        holidays.clear();
        random.ints(6, 0, DAYS).forEach(day -> holidays.add(books.today.plusDays(day)));
        final List<Model> models = IntStream.rangeClosed(1, MERCHANTS).mapToObj(Model::new).toList();
        books.plan("calendar.holidays = " + holidays + "\n" + models.stream().map(Model::terms).collect(Collectors.joining("\n")));
        for (final Model model : models) {
            books.merchant("t" + model.number, model.percent > 0);
        }
        LocalDate settled = null;
        long payouts = 0;
        for (int day = 0; day < DAYS; day++) {
            models.forEach(model -> model.trade(books));
            final LocalDate date = books.cut();
            models.forEach(model -> model.trade(books));
            if (settled == null || random.nextInt(5) > 0) {
                final Map<Integer, Long> expected = new TreeMap<>();
                final Map<Integer, Long> gross = new TreeMap<>();
                for (final Model model : models) {
                    model.settle(settled == null ? date.minusDays(1) : settled, date, expected, gross);
                }
                books.settlement().run(date);
                assertEquals(expected, books.payouts(date), date::toString);
                books.statements(date).forEach((merchant, lines) -> {
                    assertEquals(gross.remove(merchant), lines.getOrDefault("payments", 0L), () -> date + " " + merchant);
                    assertFalse(lines.containsKey("holds"), () -> date + " " + merchant + " " + lines);
                });
                assertTrue(gross.values().stream().allMatch(amount -> amount == 0), gross::toString);
                answer(books, date, expected, models);
                payouts += expected.size();
                settled = date;
            }
        }
        assertTrue(payouts > 20, "the world has payouts");
    }

    private void answer(final Acquirer books, final LocalDate date, final Map<Integer, Long> payouts, final List<Model> models)
        throws IOException {
        final StringBuilder answer = new StringBuilder("payout_id,status\n");
        final int first = payouts.keySet().stream().findFirst().orElse(0); // the rejection of a whole file needs a person
        payouts.forEach((merchant, amount) -> {
            final String status = List.of("paid", "paid", "pending", "returned", "rejected").get(random.nextInt(merchant == first ? 4 : 5));
            answer.append(books.number(date, merchant)).append(',').append(status).append('\n');
            models.get(merchant - 1).owed += status.startsWith("re") ? amount : 0;
        });
        assertEquals(0, books.answer(answer.toString()).problems());
        for (final int merchant : payouts.keySet()) { // two failures in a row close a bank account
            books.settlement().confirmPayee(books.account(merchant), "00" + merchant);
        }
    }

    private LocalDate businessDayFrom(final LocalDate date) {
        return date.getDayOfWeek().getValue() > 5 || holidays.contains(date) ? businessDayFrom(date.plusDays(1)) : date;
    }

    private record Posting(LocalDate date, long amount, boolean isPayment) {}

    private final class Model {
        final int number;
        final String cycle;
        final int percent = random.nextBoolean() ? 0 : random.nextInt(1, 40);
        final int days = random.nextInt(1, 10);
        final int minimum = random.nextInt(3) * 700;
        final int activity = random.nextInt(1, 10);
        final List<Posting> proceeds = new ArrayList<>();
        final List<Posting> reserve = new ArrayList<>();
        long owed;

        /** Reserve of sales whose money later debits have taken for now. */
        long deferred;

        Model(final int number) {
            this.number = number;
            cycle = CYCLES.get(number % CYCLES.size());
        }

        String terms() {
            return "terms.t%d { cycle = \"%s\", minimum = %d, reserve { percent = %d, days = %d } }".formatted(number, cycle, minimum,
                percent, days);
        }

        void trade(final Acquirer books) {
            while (random.nextInt(16) < activity) {
                final long amount = random.nextInt(1, 1_000);
                final boolean isPayment = random.nextInt(4) > 0;
                if (isPayment) {
                    books.pay(number, amount);
                } else {
                    books.send(books.fact(number, amount, random.nextBoolean() ? 2 : 60));
                }
                proceeds.add(new Posting(books.today, isPayment ? amount : -amount, isPayment));
            }
        }

        /** Book date whose settlement pays the proceeds of a date: that before the payday. */
        LocalDate settledWith(final LocalDate date) {
            LocalDate payday = date.plusDays(1);
            if (cycle.equals("T+0")) {
                return date;
            } else if (cycle.startsWith("T+")) {
                for (int left = Integer.parseInt(cycle.substring(2)); left > 1; left--) {
                    payday = businessDayFrom(payday).plusDays(1);
                }
            } else {
                while (!cycle.equalsIgnoreCase("weekly " + payday.getDayOfWeek()) && !cycle.equals("monthly " + payday.getDayOfMonth())
                    && !(cycle.equals("monthly 31") && payday.getDayOfMonth() == payday.lengthOfMonth())) {
                    payday = payday.plusDays(1);
                }
            }
            return businessDayFrom(payday).minusDays(1);
        }

        void settle(final LocalDate before, final LocalDate date, final Map<Integer, Long> payouts, final Map<Integer, Long> gross) {
            if (date.minusDays(70).datesUntil(date.plusDays(1)).map(this::settledWith)
                .noneMatch(day -> day.isAfter(before) && !day.isAfter(date))) {
                return;
            }
            final List<Posting> due = proceeds.stream().filter(posting -> !settledWith(posting.date).isAfter(date)).toList();
            final List<Posting> matured = reserve.stream().filter(kept -> !kept.date.plusDays(days).isAfter(date)).toList();
            proceeds.removeAll(due);
            reserve.removeAll(matured);
            owed += Stream.concat(due.stream(), matured.stream()).mapToLong(Posting::amount).sum();
            final long payments = due.stream().filter(Posting::isPayment).mapToLong(Posting::amount).sum();
            final long reservable = Math.max(0, owed + Math.min(0, proceeds.stream().mapToLong(Posting::amount).sum()));
            final long ripe = Math.min(reservable, deferred + payments * percent / 100);
            // A later debit counts at once, and a later sale only when it is due.
            final long payable = owed + proceeds.stream().mapToLong(posting -> Math.min(0, posting.amount)).sum();
            final long kept = Math.clamp(payable, 0, ripe);
            deferred = ripe - kept;
            reserve.add(new Posting(date, kept, false));
            owed -= kept;
            gross.put(number, payments);
            if (payable - kept >= Math.max(1, minimum)) {
                payouts.put(number, payable - kept);
                owed -= payable - kept;
            }
        }
    }
}
