package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.settle.Tap;
import io.suanpan.client.Flag;
import io.suanpan.engine.acts.NightNote;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Nights against a {@link SimulatedBank}, with kills, lost folders, changed terms, bad rows and a bank account that is short. */
@Tag(Campaign.SCALED)
class SimulatedBankTest {
    private static final long MIRROR = 11_002;
    private static final List<Long> MERCHANTS = List.of(10_012_001L, 10_022_001L, 100_032_001L, 100_042_001L);
    private static final List<String> TERMS = List.of("default", "default", "slow", "kept", "kept", "weekly", "paused", "misspelt",
        "left out");
    private static final int QUIET_DAYS = 20;
    private static final long CAPITAL = 3001;
    private static final long FOR_CHARGES = 2_000;

    private final Map<Long, Long> owed = new TreeMap<>();
    private final Map<Long, String> terms = new TreeMap<>();
    private final SplittableRandom random = new SplittableRandom(Seeds.next(getClass()));
    private Shop shop;
    private SimulatedBank bank;
    private int day;
    private long unfunded;

    @ParameterizedTest
    @MethodSource("formats")
    void shouldNeverPayMoreThanIsOwedAndNameTheRest(final Shop.Form form, @TempDir final Path home) throws IOException {
        try (Shop opened = new Shop(home, "")) {
            begin(opened, form);
            while (day < Campaign.size(10, 45)) {
                trade();
                day(random.nextInt(3) == 0);
                if (random.nextInt(6) == 0) {
                    decide();
                }
                if (random.nextInt(10) == 0) {
                    FileTree.delete(shop.home.resolve("nights"));
                }
            }
            bank.calmDown();
            fund();
            for (int i = 0; i < QUIET_DAYS; i++) {
                day(false);
            }
            for (final long merchant : MERCHANTS) {
                assertTrue(owed.get(merchant).equals(bank.paid.getOrDefault(merchant, 0L))
                    || shop.unpaid().stream().anyMatch(row -> Long.parseLong(row.get(0)) / 10 == merchant / 10),
                    merchant + " is paid or named");
            }
            final String tasks = shop.night().json().replaceFirst(".*\"tasks\"", "");
            for (final List<String> row : shop.unpaid()) {
                assertTrue(row.get(1).isEmpty() || List.of("given back", "returned").contains(row.get(5)) || tasks.contains(row.get(1))
                    || tasks.contains(row.get(3) + ": if the bank file") || tasks.contains(" more in ") || Long.parseLong(row.get(4)) < 5,
                    () -> row + " is open, and has no task in " + tasks);
            }
            decide();
            terms.replaceAll((merchant, old) -> "default");
            list();
            decide();
            day(false);
            day(false);
            final NightReport last = day(false);
            assertEquals(owed, bank.paid, last::json);
            assertEquals(List.of(), shop.unpaid());
            assertEquals(List.of(NightReport.Outcome.DONE, NightNote.State.DONE),
                List.of(last.outcome(), last.note(last.newest(), NightStep.PROVED).state()), last::json);
            MERCHANTS.forEach(merchant -> shop.ledger.assertAvailable(merchant, 0));
        }
    }

    private void begin(final Shop opened, final Shop.Form form) throws IOException {
        shop = opened;
        bank = new SimulatedBank(shop, random, form);
        shop.account(MIRROR, Flag.CREDITS_MUST_NOT_EXCEED_DEBITS);
        for (final long merchant : MERCHANTS) {
            shop.account(merchant, Flag.DEBITS_MUST_NOT_EXCEED_CREDITS);
            shop.account(merchant + 2, Flag.DEBITS_MUST_NOT_EXCEED_CREDITS);
            terms.put(merchant, "default");
        }
        shop.account(CAPITAL);
        shop.move(MIRROR, CAPITAL, FOR_CHARGES, 1);
        bank.deposit(FOR_CHARGES);
        shop.write("bank.conf", "columns { time = 日期, debit = 支出, credit = 收入, balance = 余额, currency = 币种, reference = 用途 }");
        shop.write("night.conf", "first-date = " + Shop.FIRST + '\n' + Shop.SETTLES + Shop.PROVES + "banks.156.book { from = " + Shop.FIRST
            + ", charges = " + Shop.COSTS + " }\n" + (form == Shop.Form.TABLE ? "banks.156.map = bank.conf" : ""));
        shop.terms("missing-bill = pay, bank-account = " + MIRROR + """
            , terms { slow.cycle = "T+2", weekly.cycle = "weekly friday", paused.cycle = paused }
            terms.kept { cycle = "T+1", reserve { percent = 20, days = 3 }, refunds.from-reserve = true }
            """);
    }

    private void trade() throws IOException {
        for (final long merchant : MERCHANTS) {
            if (day == 0 || random.nextInt(3) > 0) {
                final long amount = random.nextInt(100, 100_000);
                shop.move(Shop.CHANNEL, merchant, amount, 1);
                owed.merge(merchant, amount, Long::sum);
                unfunded += amount;
            }
            if (random.nextInt(6) == 0) {
                terms.put(merchant, TERMS.get(random.nextInt(TERMS.size())));
            }
        }
        list();
        if (random.nextInt(4) > 0) {
            fund();
        }
    }

    private void fund() {
        shop.move(MIRROR, Shop.CHANNEL, unfunded, 20);
        bank.deposit(unfunded);
        unfunded = 0;
    }

    private void list() throws IOException {
        shop.merchants(MERCHANTS.stream().filter(merchant -> !terms.get(merchant).equals("left out"))
            .map(merchant -> merchant + ",Shop," + merchant + ',' + terms.get(merchant) + ',' + (merchant + 2)).toArray(String[]::new));
    }

    private NightReport day(final boolean isKilled) throws IOException {
        bank.day(day++);
        bank.paid
            .forEach((merchant, amount) -> assertTrue(amount <= owed.get(merchant), () -> "day " + day + ": " + bank.paid + " of " + owed));
        shop.cut();
        if (isKilled) {
            try (Tap tap = new Tap(shop.ledger.address(), random.nextInt(1 << random.nextInt(4, 10)), killed -> killed.client.close())) {
                try {
                    shop.night(tap.client, run -> run);
                } catch (final IllegalStateException e) {
                    assertTrue(e.getMessage().contains("closed"), e::getMessage);
                }
                Await.until("the last request has arrived", tap::isIdle);
            }
        }
        final NightReport report = shop.night();
        assertNotEquals(NightReport.Outcome.FAILED, report.outcome(), report::json);
        return report;
    }

    /** A person asks the bank about all that is open, and tells the truth. The merchants confirm their bank accounts. */
    private void decide() throws IOException {
        for (final List<String> row : shop.unpaid()) {
            if (bank.fates.containsKey(row.get(1)) && !List.of("given back", "returned").contains(row.get(5))) {
                shop.decide(row.get(1), bank.fates.get(row.get(1)));
            }
        }
        for (final long merchant : MERCHANTS) {
            if (!List.of("misspelt", "left out").contains(terms.get(merchant))) {
                shop.settlement().confirmPayee(merchant, Long.toString(merchant));
            }
        }
    }

    private static List<Shop.Form> formats() {
        return Shop.inTurn(Shop.Form.values());
    }
}
