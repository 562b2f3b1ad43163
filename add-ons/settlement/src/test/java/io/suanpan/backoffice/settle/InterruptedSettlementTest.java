package io.suanpan.backoffice.settle;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.settle.bank.SettleProgress;
import io.suanpan.backoffice.settle.plan.MerchantList;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.backoffice.settle.stored.Sources;
import io.suanpan.client.Transfer;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Something happens before a request of a run. Each test tries this for many requests. */
@Tag(Campaign.LONG)
class InterruptedSettlementTest extends OnLedger {
    private static final String RESERVE = ", terms.kept { cycle = \"T+0\", "
        + "reserve { percent = 10, days = 1 }, refunds.from-reserve = true }";
    private static final Map<Integer, Long> PAYOUTS = Map.of(1, 500L, 2, 1_900L, 3, 100L);

    private Acquirer books;
    private LocalDate date;
    private UUID payment;

    private interface Check {
        void run() throws IOException;
    }

    @Test
    void shouldFinishAfterAKill() throws IOException {
        atEachRequest(tap -> tap.client.close(), () -> {
            books.settlement().run(date);
            assertPaidOnce(PAYOUTS);
        });
    }

    @Test
    void shouldWriteOneBankFileForTwoRunsAtOnce() throws IOException {
        final List<Map<Integer, Long>> taken = new ArrayList<>();
        atEachRequest(tap -> {
            books.settlement().run(date);
            taken.add(books.payouts(date));
            Files.delete(books.file("payouts", date));
        }, () -> {
            assertEquals(PAYOUTS, taken.remove(0));
            assertEquals(Map.of(), books.payouts(date));
            assertHeld(2_500);
        });
    }

    @Test
    void shouldHaveAllPayoutsOfARunThatWasKilledMeanwhile() throws IOException {
        atEachRequest(tap -> {
            try {
                new Settlement(books.client, books.plan(), (done, all) -> {
                    throw new CancellationException();
                }).run(date);
            } catch (final CancellationException e) {
                assertEquals(Map.of(), books.payouts(date));
            }
        }, () -> assertPaidOnce(PAYOUTS));
    }

    @Test
    void shouldNotOverlapWithTheNextDate() throws IOException {
        atEachRequest(tap -> {
            try {
                books.settlement().run(books.cut());
            } catch (final SettleException e) {
                assertTrue(e.getMessage().contains(date + " is not finished"), e::getMessage);
            }
        }, () -> {
            books.settlement().run(date.plusDays(1));
            books.night();
            assertHeld(2_700);
            assertEquals(2_700, Stream.of(0, 1, 2).mapToLong(days -> sum(date.plusDays(days))).sum());
        });
    }

    @Test
    void shouldNeedConsentForAChangedPlan() throws IOException {
        atEachRequest(tap -> tap.client.close(), () -> {
            books.plan(Acquirer.DAILY + RESERVE + ", terms.default.minimum = 501");
            final Run run = Runs.read(books.client, books.control).of(date);
            if (run != null && run.state() == Run.State.BEGUN) {
                assertRefused("--changed-plan", () -> books.settlement().run(date));
            }
            books.settlement().takingChangedPlan().run(date);
            assertPaidOnce(books.free(books.account(1)) == 0 ? PAYOUTS : Map.of(2, 1_900L, 3, 100L));
        });
    }

    @Test
    void shouldLeaveNoPayoutOfAnOvertakenPlanOutsideTheBankFile() throws IOException {
        atEachRequest(tap -> {
            books.plan(Acquirer.DAILY + RESERVE + ", terms.default.minimum = 501");
            books.settlement().takingChangedPlan().run(date);
        }, () -> assertPaidOnce(books.free(books.account(1)) == 0 ? PAYOUTS : Map.of(2, 1_900L, 3, 100L)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldPayWhatAKilledSlowerProcessHasReserved(final boolean isReplanned) throws IOException {
        prepare();
        if (isReplanned) {
            Runs.read(books.client, books.control).begin(books.plan(), date, 0);
        }
        books.list(books.rows().subList(1, 3));
        books.settlement().takingChangedPlan().run(date);
        books.list(books.rows());
        try (MerchantList merchants = MerchantList.read(books.plan())) {
            new SettlementPass(new Books(books.client), new DayPostings(null, ReconcileProgress.NONE), books.plan(),
                Runs.read(books.client, books.control), date,
                MerchantChunk.Mode.AGAIN, Sources.read(new Books(books.client), 156))
                .run(merchants, null, SettleProgress.NONE);
        }
        assertEquals(0, books.free(books.account(1)));

        books.night();

        assertEquals(500L, books.payouts(date.plusDays(1)).get(1));
        assertHeld(2_700);
    }

    @Test
    void shouldPayLessIfARefundComesFirst() throws IOException {
        atEachRequest(tap -> books.client.execute(books.refund(payment, 500)), () -> {
            final boolean isRefunded = books.client.execute(Transfer.read(payment)).refunded() > 0;
            assertPaidOnce(isRefunded ? Map.of(2, 1_900L, 3, 100L) : PAYOUTS);
            assertFalse(books.client.execute(Transfer.read(SettlementStep.PAYOUT.id(date, books.account(1)))).isOpen() && isRefunded);
        });
    }

    @Test
    void shouldNotForgetAMerchantThatWasRemovedInMidRun() throws IOException {
        prepare();
        assertThrows(CancellationException.class, () -> new Settlement(books.client, books.plan(), (done, all) -> {
            throw new CancellationException();
        }).run(date));
        books.list(books.rows().subList(1, 3));
        assertRefused("put these merchants back", () -> books.settlement().takingChangedPlan().run(date));
        books.list(books.rows());
        books.settlement().takingChangedPlan().run(date);
        assertPaidOnce(PAYOUTS);
    }

    @Test
    void shouldNotCallAPayoutWrittenBeforeItsRunHasEnded() throws IOException {
        prepare();
        final PayoutBooks route = new PayoutBooks(new Books(books.client), null);
        final PayoutNumber payout = new PayoutNumber(date, books.account(2), false);
        assertThrows(CancellationException.class, () -> new Settlement(books.client, books.plan(), (done, all) -> {
            throw new CancellationException();
        }).run(date));
        assertTrue(route.show(payout).contains("\"state\":\"reserved\""), route.show(payout));
        assertTrue(route.show(new PayoutNumber(date.minusDays(1), books.account(2), false)).contains("\"state\":\"written\""));

        books.settlement().run(date);
        assertTrue(route.show(payout).contains("\"state\":\"written\""), route.show(payout));
    }

    /** A plain merchant, one that keeps and releases a reserve, and an idle one whose reserve is due. */
    private void prepare() throws IOException {
        books = acquirer(Acquirer.DAILY + RESERVE).merchants(1).merchant("kept", true).merchant("kept", true);
        books.pay(2, 1_000);
        books.pay(3, 1_000);
        books.night();
        payment = books.pay(1, 500);
        books.pay(2, 2_000);
        date = books.cut();
    }

    private void atEachRequest(final Tap.Act act, final Check check) throws IOException {
        final int step = Campaign.step(5, 2);
        int request = new SplittableRandom(Seeds.next(getClass())).nextInt(step);
        for (;; request += step) {
            prepare();
            try (Tap tap = new Tap(ledger.address(), request, act)) {
                try {
                    books.settlement(tap.client).run(date);
                } catch (final SettleException | IllegalStateException e) {
                    assertTrue(e.getMessage().contains("closed"), e::getMessage);
                    Await.until("the last request has arrived", tap::isIdle);
                }
                if (!tap.hasActed()) {
                    break;
                }
            }
            final int at = request;
            assertDoesNotThrow(check::run, () -> "before request " + at);
        }
        assertTrue(request > 15, "a run has more requests");
    }

    private void assertPaidOnce(final Map<Integer, Long> payouts) throws IOException {
        assertEquals(payouts, books.payouts(date));
        assertHeld(payouts.values().stream().mapToLong(Long::longValue).sum());
        assertTrue(books.statements(date).keySet().containsAll(payouts.keySet()));
        assertEquals(List.of(), books.outputs().stream().filter(name -> name.startsWith(".")).toList());
    }

    /** The night before has 1,800. */
    private void assertHeld(final long amount) {
        assertEquals(1_800 + amount, books.held());
    }

    private long sum(final LocalDate of) {
        return assertDoesNotThrow(() -> books.payouts(of)).values().stream().mapToLong(Long::longValue).sum();
    }
}
