package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.night.SimulatedChannel.Event;
import io.suanpan.backoffice.night.SimulatedChannel.Format;
import io.suanpan.backoffice.night.SimulatedChannel.Sale;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Nights against a {@link SimulatedChannel}. Shops share order numbers and amounts, and refunds share theirs. The gateway books some
 * refunds on the wrong order, and a person mends that later.
 */
@Tag(Campaign.SCALED)
class SimulatedChannelTest {
    private static final List<Long> MERCHANTS = List.of(12_001L, 22_001L, 32_001L);
    private static final List<String> CYCLES = List.of("T+0", "T+2", "T+3");
    private static final long CAPITAL = 3001;
    private static final long PRICE = 10_000;
    private static final long PART = 1_000;
    private static final int QUIET_DAYS = 5;

    private final Random random = new Random(Seeds.next(getClass()));
    private final List<Sale> untouched = new ArrayList<>();
    private final List<Sale> refunded = new ArrayList<>();
    private final List<Sale> chargedBack = new ArrayList<>();
    private final int[] counts = new int[MERCHANTS.size()];
    /** Most that the channel's books have owed each merchant at the end of a day. */
    private final Map<Long, Long> mostOwed = new TreeMap<>();
    private Shop shop;
    private SimulatedChannel channel;
    private SimulatedBank bank;
    private int day;
    /** Order that we have refunded by mistake, and the one that the channel has refunded; empty = there is no such mistake. */
    private List<Sale> slip = List.of();
    private boolean hasSlipped;

    @ParameterizedTest
    @MethodSource("formats")
    void shouldBookWhatTheChannelHasDoneAndAskOnlyAboutASlip(final Format format, @TempDir final Path home) throws IOException {
        try (Shop opened = new Shop(home, "")) {
            begin(opened, format);
            while (day < Campaign.size(8, 45)) {
                if (!slip.isEmpty() && oneIn(2)) {
                    mend();
                }
                facts();
                trade();
                night();
            }
            if (!slip.isEmpty()) {
                mend();
            }
            untouched.clear();
            IntStream.range(0, MERCHANTS.size()).forEach(merchant -> pay(merchant, 1_000 * PRICE)); // ends all debts
            for (int i = 0; i < QUIET_DAYS; i++) {
                night();
            }
            final NightReport last = night();
            assertEquals(List.of(), shop.items());
            assertEquals(State.DONE, last.note(last.newest(), NightStep.PROVED).state(), last::json);
            assertEquals(channel.books, ours());
            assertEquals(owed(), bank.paid);
        }
    }

    private void begin(final Shop opened, final Format format) throws IOException {
        shop = opened;
        channel = new SimulatedChannel(format);
        bank = new SimulatedBank(shop, new SplittableRandom(0), Shop.Form.CAMT);
        bank.calmDown();
        shop.account(CAPITAL);
        MERCHANTS.forEach(shop::account);
        shop.move(Shop.BANK, CAPITAL, 100_000 * PRICE, 1);
        bank.deposit(100_000 * PRICE);
        shop.terms(MERCHANTS.stream().map(merchant -> "terms.of" + merchant + ".cycle = \"" + CYCLES.get(MERCHANTS.indexOf(merchant)) + '"')
            .collect(Collectors.joining("\n")));
        shop.merchants(MERCHANTS.stream().map(merchant -> merchant + ",Shop," + merchant + ",of" + merchant + ",").toArray(String[]::new));
        shop.write("map.conf", format.map);
        shop.plan(Shop.SETTLES + Shop.PROVES + "channels.pay { key = user_data_128, stop-above = 0, format = "
            + format.name().toLowerCase(Locale.ROOT) + " }");
    }

    /** The gateway hears nothing of these. */
    private void facts() {
        if (channel.hasFacts() && !chargedBack.isEmpty() && oneIn(2)) {
            final Sale order = chargedBack.get(0);
            if (shop.client.execute(OrderRecord.read(order.scope(), order.number())).disputed() > 0) {
                channel.book(Event.REVERSAL, chargedBack.remove(0), "CB" + order.shop() + order.number(), PRICE);
            }
        }
        if (channel.hasFacts() && !refunded.isEmpty() && oneIn(2)) {
            channel.book(Event.FAILED_REFUND, take(refunded), "1", PART);
        }
        final List<Sale> victims = oneIn(2) ? untouched : refunded;
        if (channel.hasFacts() && !victims.isEmpty()) {
            final Sale order = take(victims);
            channel.book(Event.CHARGEBACK, order, "CB" + order.shop() + order.number(), PRICE);
            chargedBack.add(order);
        }
    }

    private void trade() {
        for (int i = 0; i < 8; i++) {
            pay(random.nextInt(MERCHANTS.size()), PRICE);
        }
        for (int i = random.nextInt(4); i > 0; i--) {
            final Sale order = take(untouched);
            refund(order);
            channel.book(Event.REFUND, order, "1", PART);
            refunded.add(order);
        }
        if (slip.isEmpty() && oneIn(4)) {
            slip = List.of(take(untouched), take(untouched));
            hasSlipped = true;
            refund(slip.get(0));
            channel.book(Event.REFUND, slip.get(1), "1", PART);
        }
    }

    private void pay(final int merchant, final long amount) {
        final Sale order = new Sale(merchant, Integer.toString(1_000 + counts[merchant]++));
        shop.send(OrderCommand.pay(order.number(), Shop.CHANNEL, MERCHANTS.get(merchant), amount).scope(order.scope()));
        channel.book(Event.PAYMENT, order, "", amount);
        untouched.add(order);
    }

    private void refund(final Sale order) {
        shop.send(OrderCommand.refund(order.number(), "1").scope(order.scope()).amount(PART));
    }

    private void mend() {
        shop.send(OrderCommand.failRefund(slip.get(0).number(), "1").scope(slip.get(0).scope()));
        refund(slip.get(1));
        slip = List.of();
    }

    private NightReport night() throws IOException {
        bank.day(day);
        owed().forEach((merchant, amount) -> mostOwed.merge(merchant, amount, Math::max));
        bank.paid.forEach((merchant, amount) -> assertTrue(amount <= mostOwed.get(merchant), () -> bank.paid + " of " + mostOwed));
        shop.write("bill-" + Shop.day(day) + ".csv", channel.bill(Shop.day(day++), random));
        shop.cut();
        final NightReport report = shop.night();
        assertTrue(List.of(NightReport.Outcome.DONE, NightReport.Outcome.STOPPED).contains(report.outcome()), report::json);
        if (slip.isEmpty()) {
            assertEquals(channel.books, ours(), report::json);
        }
        if (!hasSlipped) {
            assertEquals(NightReport.Outcome.DONE, report.outcome(), report::json);
        }
        return report;
    }

    private Map<Long, Long> owed() {
        return channel.books.entrySet().stream()
            .collect(Collectors.toMap(order -> MERCHANTS.get(order.getKey().shop()), Map.Entry::getValue, Long::sum));
    }

    private Map<Sale, Long> ours() {
        return channel.books.keySet().stream()
            .collect(
                Collectors.toMap(order -> order, order -> shop.client.execute(OrderRecord.read(order.scope(), order.number())).kept()));
    }

    private Sale take(final List<Sale> orders) {
        return orders.remove(random.nextInt(orders.size()));
    }

    private boolean oneIn(final int cases) {
        return random.nextInt(cases) == 0;
    }

    private static List<Format> formats() {
        return Shop.inTurn(Format.values());
    }
}
