package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rows and lines that lack a part of their key, and nights that nobody answers. */
class WholeKeyTest {
    private static final long FIRST = 1_000_012_001L;
    /** Its id has the same first 16 characters as that of the first. */
    private static final long SECOND = 1_000_012_002L;

    private Shop shop;
    private int day;

    @BeforeEach
    void open(@TempDir final Path home) throws IOException {
        shop = new Shop(home, "");
        shop.account(FIRST);
        shop.account(SECOND);
        shop.merchants(FIRST + ",A,1,default,", SECOND + ",B,2,default,");
        shop.write("night.conf", "first-date = " + Shop.FIRST + '\n' + Shop.SETTLES + Shop.PROVES + "banks.156.transit-days = 4");
        shop.terms("missing-bill = pay");
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # proceeds of the second | line: ? = the first payout's id, ! = its short id | payouts that stay open | proved
        800 | -900 ?              | 1 | true
        900 | -900 ?              | 2 | false
        900 | -900 NONREF !       | 1 | true
        900 | -900 ? !            | 1 | true
        800 | -900                | 2 | false
        """)
    void shouldGiveALineToOnePayoutOrWait(final long second, final String line, final int open, final boolean isProved) throws IOException {
        settle(second);
        final PayoutNumber number = new PayoutNumber(Shop.FIRST, FIRST, false);
        final NightReport report = night(line.replace("?", number.toString()).replace("!", number.shortText()));
        assertEquals(open, shop.unpaid().size(), report::json);
        assertEquals(isProved, report.note(report.newest(), NightStep.PROVED).state() == State.DONE, report::json);
        assertEquals(isProved ? List.of(List.of(number.toString(), "9.00")) : List.of(),
            shop.rows("nights/" + Shop.day(1) + "/in-transit-156.csv"));
        assertEquals(isProved ? 0 : 1, shop.rows("nights/" + Shop.day(1) + "/open-lines-156.csv").size());
    }

    @Test
    void shouldRaiseAnAlarmForAFileThatIsNeverSent() throws IOException {
        settle(800);
        assertEquals(State.WAITING, night().note(Shop.FIRST, NightStep.PAID_OUT).state());
        night();
        night();
        assertEquals(State.STOPPED, night().note(Shop.FIRST, NightStep.PAID_OUT).state());
    }

    @Test
    void shouldRaiseAnAlarmForADateThatStaysUnproved() throws IOException {
        assertEquals(State.WAITING, night("5").note(Shop.FIRST, NightStep.PROVED).state());
        for (int i = 0; i < 4; i++) {
            assertEquals(State.WAITING, night().note(Shop.FIRST, NightStep.PROVED).state());
        }
        assertEquals(State.STOPPED, night().note(Shop.FIRST, NightStep.PROVED).state());
    }

    @Test
    void shouldGuessNoShopForARowWithoutOne() throws IOException {
        shop.write("map.conf", "columns { merchant-no = no, amount = amount, kind = kind }, unit = minor, refunds = negative\n"
            + "kinds { P = payment, C = chargeback }");
        shop.plan("channels.pay.key = user_data_128");
        shop.send(OrderCommand.pay("1001", Shop.CHANNEL, FIRST, 900).scope("a"));
        shop.write("bill-" + Shop.day(0) + ".csv", "no,amount,kind\n1001,900,P\n");
        shop.cut();
        shop.night();
        assertEquals(List.of(), shop.items());
        shop.write("bill-" + Shop.day(1) + ".csv", "no,amount,kind\n1001,-900,C\n");
        shop.cut();
        shop.night();
        assertEquals(List.of("difference 1 only_theirs /9.00"), shop.items());
        assertEquals(0, shop.client.execute(OrderRecord.read("a", "1001")).disputed());
    }

    @Test
    void shouldHaveAShortIdForEachPayout() {
        final SplittableRandom random = new SplittableRandom(Seeds.next(getClass()));
        for (int i = 0; i < 1_000; i++) {
            final PayoutNumber number = new PayoutNumber(Shop.FIRST.plusDays(random.nextInt(20_000)),
                Math.max(1, Long.MAX_VALUE >>> random.nextInt(63) ^ random.nextInt(9)), false);
            assertTrue(number.shortText().matches("[A-Z][0-9A-Z]{15}"), number::shortText);
            assertEquals(number, PayoutNumber.parse(number.shortText().toLowerCase(Locale.ROOT)));
        }
    }

    private void settle(final long second) throws IOException {
        shop.move(Shop.CHANNEL, FIRST, 900, 1);
        shop.move(Shop.CHANNEL, SECOND, second, 1);
        shop.move(Shop.BANK, Shop.CHANNEL, 900, 20);
        shop.move(Shop.BANK, Shop.CHANNEL, second, 20);
        night("900", Long.toString(second));
    }

    private NightReport night(final String... lines) throws IOException {
        shop.statement(Shop.Form.MT940, day++, lines);
        shop.cut();
        return shop.night();
    }
}
