package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.input.AmountForm;
import io.suanpan.backoffice.reconcile.bill.BillWriter;
import io.suanpan.backoffice.settle.SettleReport;
import io.suanpan.backoffice.settle.Settlement;
import io.suanpan.backoffice.settle.bank.SettleProgress;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.client.OrderCommand;
import io.suanpan.engine.acts.NightNote;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Months in which channel and bank make trouble, and an operator does at random all that the manual allows. The test knows what each
 * merchant is owed from its own records, and reads payouts only from the bank files.
 */
@Tag(Campaign.SCALED)
class SimulatedOperatorTest {
    private static final long SLOW = 12_001;
    private static final long RESERVED = 22_001;
    /** Never has a difference. */
    private static final long BYSTANDER = 32_001;
    private static final List<Long> MERCHANTS = List.of(Shop.MERCHANT, SLOW, RESERVED, BYSTANDER);
    private static final long CAPITAL = 100_000_000;

    private final Random random = new Random(Seeds.next(getClass()));
    private final List<Row> rows = new ArrayList<>();
    private final List<Row> untouched = new ArrayList<>();
    private final Map<Long, Long> paid = new HashMap<>();
    private final List<String> bankLines = new ArrayList<>();
    private final List<List<String>> returnable = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private Set<Trouble> troubles;
    private Shop shop;
    private int today;
    private int accepted = -1;
    private int settled = -1;
    private int lastNight;

    enum Trouble {
        FAILED_SALE,
        LATE_SALE,
        SMALLER_SALE,
        PORTAL_REFUND,
        CHARGEBACK,
        UNKNOWN_CHARGEBACK,
        WRONG_BILL,
        RETURNED_PAYOUT,
        OWN_CODE,
        /** Needs WeChat Pay's bill, which has only sales and refunds. */
        PROCESSING
    }

    /** Movement, with the signed amounts that the gateway has booked and that the present bill has. */
    private static final class Row {
        String kind;
        String order;
        long merchant;
        int day;
        int billDay;
        long ours;
        long theirs;
        /** Amount that the bills had when a night last read them. */
        long known;
        Trouble trouble;
        boolean isCorrected;
        boolean isBorne;
        int clearedOn = -1;

        long loss() {
            return Math.max(0, ours - known);
        }

        /** Loss by the bills as they are on a day, whether a night has read them or not. */
        long lossOn(final int today) {
            return Math.max(0, ours - (billDay < today ? theirs : 0));
        }
    }

    @ParameterizedTest
    @MethodSource("months")
    void shouldPayWhatTheChannelHasConfirmed(final Set<Trouble> ofMonth, final boolean booksFacts, @TempDir final Path home)
        throws IOException {
        troubles = ofMonth;
        try (Shop opened = new Shop(home, "")) {
            begin(opened, booksFacts);
            while (today < (troubles.size() == 1 ? 6 : Campaign.size(7, 30))) {
                trade();
                for (int nights = random.nextInt(4); nights > 0; nights--) {
                    night(run -> run);
                    act();
                }
                if (oneIn(2)) {
                    settle();
                }
            }
            end();
        }
    }

    private static Stream<Arguments> months() {
        final Set<Trouble> all = EnumSet.complementOf(EnumSet.of(Trouble.PROCESSING));
        final List<Trouble> alone = Campaign.isOn() ? Campaign.inTurn(List.of(Trouble.values())) : List.of();
        return Stream.concat(Shop.inTurn(new Boolean[] {false, true}).stream().map(booksFacts -> Arguments.of(all, booksFacts)),
            alone.stream().map(one -> Arguments.of(Set.of(one), false)));
    }

    private void begin(final Shop opened, final boolean booksFacts) throws IOException {
        shop = opened;
        List.of(SLOW, RESERVED, BYSTANDER, 22_003L, 3001L).forEach(shop::account);
        shop.move(Shop.BANK, 3001, CAPITAL, 80);
        bankLines.add(Long.toString(CAPITAL));
        shop.terms("terms { slow.cycle = \"T+2\", kept { cycle = \"T+0\", reserve { percent = 10, days = 3000 } } }");
        shop.merchants(SLOW + ",Slow,2,slow,", RESERVED + ",Kept,3,kept,22003", BYSTANDER + ",Calm,4,default,");
        shop.write("map.conf", isWeChat() ? "" : """
            columns { merchant-no = no, refund-no = step, dispute-no = step, amount = amount, kind = kind, status = state }
            unit = minor, refunds = negative, statuses { ok = success, no = failed }
            kinds { sale = payment, refund = refund, chargeback = chargeback }
            """);
        shop.write("bank.conf", "columns { time = 日期, debit = 支出, credit = 收入, balance = 余额, reference = 用途 }");
        shop.plan(Shop.SETTLES + Shop.PROVES + "banks.156 { map = bank.conf, book { from = " + Shop.FIRST + ", charges = 5001 } }\n"
            + "channels.pay { key = user_data_128, stop-above = 20000, format = " + (isWeChat() ? "wechat" : "csv") + " }\n"
            + (booksFacts ? "channels.pay.book { from = " + Shop.FIRST + ", disputes = true, refunds = true }" : ""));
        shop.night(); // tells the ledger that this plan has bills
    }

    private boolean isWeChat() {
        return troubles.contains(Trouble.PROCESSING);
    }

    private void trade() throws IOException {
        MERCHANTS.forEach(merchant -> sell(merchant, 100_000, 1));
        untouched.add(sell(anyMerchant(), 10_000, 1));
        refund(sell(anyMerchant(), 20_000, 1));
        for (final Trouble trouble : troubles) {
            if (troubles.size() == 1 || oneIn(trouble == Trouble.UNKNOWN_CHARGEBACK ? 10 : 3)) {
                make(trouble, 5_000 + 1_000L * random.nextInt(3));
            }
        }
        close();
    }

    private void make(final Trouble trouble, final long amount) {
        switch (trouble) {
            case FAILED_SALE -> sell(anyMerchant(), amount, 1).theirs = 0;
            case LATE_SALE -> sell(anyMerchant(), amount, 1).billDay++;
            case SMALLER_SALE -> sell(anyMerchant(), 2 * amount, 1).theirs = amount;
            case WRONG_BILL -> sell(anyMerchant(), 2 * amount, 1).theirs = (troubles.size() > 1 && oneIn(2) ? 1 : 3) * amount;
            case OWN_CODE -> sell(RESERVED, amount, 7);
            case PROCESSING -> refund(sell(anyMerchant(), 10 * amount, 1));
            case UNKNOWN_CHARGEBACK -> row("chargeback", "X" + rows.size(), 0, 0, -amount);
            case PORTAL_REFUND, CHARGEBACK -> {
                untouched.add(sell(anyMerchant(), 10_000, 1));
                final Row sale = untouched.remove(random.nextInt(untouched.size()));
                row(trouble == Trouble.CHARGEBACK ? "chargeback" : "refund", sale.order, sale.merchant, 0, -amount);
            }
            case RETURNED_PAYOUT -> {
                sendBack();
                return;
            }
        }
        final Row row = rows.get(rows.size() - 1);
        row.trouble = trouble;
        tell(trouble + " " + row.order + " of " + row.merchant + ": " + row.ours + '/' + row.theirs);
    }

    private Row sell(final long merchant, final long amount, final int code) {
        final Row row = row("sale", "N" + rows.size(), merchant, amount, amount);
        shop.send(OrderCommand.pay(row.order, Shop.CHANNEL, merchant, amount).code(code));
        return row;
    }

    private void refund(final Row sale) {
        shop.send(OrderCommand.refund(sale.order, "S" + sale.order).amount(sale.ours / 2));
        row("refund", sale.order, sale.merchant, -sale.ours / 2, -sale.ours / 2);
    }

    private Row row(final String kind, final String order, final long merchant, final long ours, final long theirs) {
        final Row row = new Row();
        row.kind = kind;
        row.order = order;
        row.merchant = merchant;
        row.day = today;
        row.billDay = today;
        row.ours = ours;
        row.theirs = theirs;
        row.known = ours;
        rows.add(row);
        return row;
    }

    private void sendBack() {
        if (!returnable.isEmpty()) {
            final List<String> payout = returnable.remove(returnable.size() - 1);
            bankLines.add(amount(payout) - 50 + " - 退汇 " + payout.get(0) + " 已扣手续费");
            paid.merge(merchant(payout), 50 - amount(payout), Long::sum);
            tell("return of " + payout.get(0));
        }
    }

    private void close() throws IOException {
        writeBill(today);
        bankLines.add("-3 - 手续费");
        shop.statement(Shop.Form.TABLE, today++, bankLines.toArray(String[]::new));
        bankLines.clear();
        shop.cut();
    }

    private void writeBill(final int day) throws IOException {
        final StringBuilder table = new StringBuilder("kind,no,step,amount,state\n");
        final BillWriter weChat = BillWriter.bill();
        for (final Row row : rows.stream().filter(each -> each.billDay == day).toList()) {
            table.append(
                row.kind + ',' + row.order + ",S" + row.order + ',' + (row.theirs == 0 ? row.ours + ",no\n" : row.theirs + ",ok\n"));
            if (row.theirs >= 0) {
                weChat.wechatPayment(row.order, AmountForm.text(row.theirs, 2), "0");
            } else {
                weChat.wechatRefund(row.order, "S" + row.order, AmountForm.text(-row.theirs, 2),
                    row.trouble == null ? "SUCCESS" : "PROCESSING");
            }
        }
        shop.write("bill-" + Shop.day(day) + ".csv",
            isWeChat() ? weChat.wechat().replace("2026-11-24", Shop.day(day).toString()) : table.toString());
    }

    /** One act of the operator, who has just read the night's lists. */
    private void act() throws IOException {
        final List<List<String>> open = differences().stream().filter(item -> rowOf(item).trouble != Trouble.WRONG_BILL).toList();
        final List<String> item = open.isEmpty() ? null : open.get(random.nextInt(open.size()));
        switch (random.nextInt(7)) {
            case 0 -> correct();
            case 1 -> bookByHand(item);
            case 2 -> clear(item == null ? null : rowOf(item), item);
            case 3 -> decideSuspense();
            case 4 -> replaceBills();
            case 5 -> settle();
            default -> {
                accepted = today - 1;
                tell("accept");
                night(run -> run.accepting(Shop.day(accepted)));
            }
        }
    }

    private List<List<String>> differences() throws IOException {
        return shop.open().stream().filter(item -> item.get(1).equals("difference")).toList();
    }

    private Row rowOf(final List<String> item) {
        return rows.stream().filter(row -> row.trouble != null && item.contains(row.order)).findAny()
            .orElseThrow(() -> new AssertionError("no trouble has caused " + item + story));
    }

    private void correct() throws IOException {
        differences().forEach(item -> rowOf(item).isCorrected = true);
        tell("proposals " + shop.correct());
    }

    private void bookByHand(final List<String> item) {
        final Row row = item == null ? null : rowOf(item);
        if (row != null && row.merchant != 0 && row.trouble != Trouble.SMALLER_SALE && row.loss() > 0) {
            final OrderCommand call = row.trouble == Trouble.CHARGEBACK ? OrderCommand.dispute(row.order, "S" + row.order)
                : OrderCommand.refund(row.order, row.trouble == Trouble.FAILED_SALE ? "sale-failed-at-channel" : "S" + row.order);
            shop.send(call.amount(row.loss()));
            tell("by hand " + row.order);
        }
    }

    private void clear(final Row row, final List<String> item) throws IOException {
        if (row != null) {
            row.clearedOn = today;
            tell("clear " + row.order);
            night(run -> run.clearing(List.of(item.get(0))));
        }
    }

    /** Lets a merchant bear what is in suspense, or releases it. Of equal amounts, a transfer can bear any. */
    private void decideSuspense() throws IOException {
        final String list = "nights/withheld-pay.csv";
        for (final List<String> item : Files.exists(shop.home.resolve(list)) ? shop.rows(list) : List.<List<String>>of()) {
            final Row row = rowOf(item);
            if (item.contains("in suspense") && row.trouble != Trouble.WRONG_BILL) {
                assertFalse(row.isBorne, () -> "withheld, although it was borne: " + item + story);
                row.isBorne = oneIn(2) && rows.stream().noneMatch(other -> !other.equals(row) && other.merchant == row.merchant
                    && other.isCorrected && !other.isBorne && other.clearedOn < 0 && other.loss() == row.loss());
                if (row.isBorne) {
                    shop.move(row.merchant, Shop.SUSPENSE, row.loss(), 70);
                    tell("bear " + row.order);
                } else {
                    clear(row, item);
                }
                return;
            }
        }
    }

    private void replaceBills() throws IOException {
        for (final Row row : rows) {
            if (row.trouble == Trouble.WRONG_BILL && row.theirs != row.ours) {
                row.theirs = oneIn(4) ? row.theirs + 100 : row.ours;
                writeBill(row.billDay);
                tell("replace " + row.order + " by " + row.theirs);
            }
        }
    }

    private void settle() throws IOException {
        tell("settle");
        final SettleReport report;
        try {
            report = new Settlement(shop.client, Plan.read(shop.home.resolve("plan.conf")), SettleProgress.NONE).run(Shop.day(today - 1));
        } catch (final SettleException e) {
            assertTrue(e.getMessage().contains("the end-of-day run has stopped") && rows.stream().anyMatch(row -> row.merchant == 0),
                e::getMessage);
            return;
        }
        if (report.outcome() == SettleReport.Outcome.WAITS_FOR_NIGHT) {
            assertTrue(lastNight < today, () -> "settle waits for a night that has run " + story);
            sendBankFiles();
            return;
        }
        assertTrue(settled == today - 1 || !hasStop(), () -> "settle has paid a stopped date " + story);
        settled = today - 1;
        sendBankFiles();
    }

    private NightReport night(final UnaryOperator<NightRun> options) throws IOException {
        rows.forEach(row -> row.known = row.billDay < today ? row.theirs : 0);
        tell("night");
        lastNight = today;
        final NightReport report = shop.night(options);
        final Supplier<String> why = () -> report.json() + story;
        assertTrue(List.of(NightReport.Outcome.DONE, NightReport.Outcome.STOPPED).contains(report.outcome()), why);
        sendBankFiles();
        if (settled < today - 1 && hasStop()) {
            assertTrue(report.json().contains("no single merchant"), why);
        } else if (settled < today - 1) {
            settled = today - 1;
            MERCHANTS.forEach(merchant -> assertTrue(paid.getOrDefault(merchant, 0L) >= least(merchant),
                () -> merchant + " is paid late, or bears something twice: " + paid + " for " + least(merchant) + why.get()));
        }
        if (isProved(report, report.newest())) {
            assertEquals(rows.stream().mapToLong(row -> row.clearedOn >= 0 && !row.isCorrected ? row.ours : row.known).sum(),
                -shop.ledger.balance(Shop.CHANNEL), () -> "proved with other books than the channel's " + why.get());
            assertEquals(-3L * today, shop.ledger.balance(Shop.COSTS), () -> "proved with other charges than the bank's " + why.get());
        }
        differences().forEach(item -> assertFalse(isProved(report, LocalDate.parse(item.get(2))), why));
        return report;
    }

    private static boolean isProved(final NightReport report, final LocalDate date) {
        return !report.note(date, NightNote.Step.PROVED).state().isOpen();
    }

    private boolean hasStop() {
        return rows.stream()
            .anyMatch(row -> row.merchant == 0 && row.loss() > 0 && row.day > accepted && !row.isCorrected && row.clearedOn < 0);
    }

    private void sendBankFiles() throws IOException {
        for (int day = 0; day < today; day++) {
            final String file = "out/payouts-" + Shop.day(day) + ".csv";
            for (final List<String> payout : Files.exists(shop.home.resolve(file)) ? shop.rows(file) : List.<List<String>>of()) {
                final long most = most(merchant(payout), day);
                assertTrue(paid.merge(merchant(payout), amount(payout), Long::sum) <= most,
                    () -> payout.get(0) + " exceeds what the bills leave: " + paid + " for " + most + story);
                bankLines.add(-amount(payout) + " " + payout.get(0));
                returnable.add(payout);
            }
            Files.deleteIfExists(shop.home.resolve(file));
        }
    }

    private long most(final long merchant, final int day) {
        final int cutoff = cutoff(merchant, day);
        return due(merchant, cutoff) - sum(merchant, row -> row.day <= cutoff && row.clearedOn < 0 ? row.lossOn(today) : 0);
    }

    /** A release can wait for the payday of its own date. */
    private long least(final long merchant) {
        final int cutoff = cutoff(merchant, settled);
        return due(merchant, cutoff) - sum(merchant,
            row -> (row.day <= cutoff || row.ours == 0) && (row.clearedOn < 0 || row.clearedOn > cutoff) ? row.loss() : 0);
    }

    private long due(final long merchant, final int cutoff) {
        return sum(merchant, row -> row.day > cutoff ? 0 : row.ours - (merchant == RESERVED ? Math.max(0, row.ours) / 10 : 0));
    }

    private static int cutoff(final long merchant, final int day) {
        return merchant == SLOW ? day - 1 : day;
    }

    private long sum(final long merchant, final ToLongFunction<Row> amount) {
        return rows.stream().filter(row -> row.merchant == merchant).mapToLong(amount).sum();
    }

    /** Once all is corrected, the newest date is proved, and each merchant has exactly its money. */
    private void end() throws IOException {
        for (int i = 0; i < 3; i++) {
            close();
            night(run -> run);
            correct();
            if (i == 0) {
                replaceBills();
            }
        }
        close();
        final NightReport last = night(run -> run);
        assertTrue(isProved(last, last.newest()), () -> last.json() + story);
        MERCHANTS.forEach(merchant -> assertEquals(most(merchant, today), paid.get(merchant), story::toString));
    }

    private void tell(final String event) {
        story.add(today + " " + event);
    }

    private long anyMerchant() {
        return MERCHANTS.get(random.nextInt(MERCHANTS.indexOf(BYSTANDER)));
    }

    private boolean oneIn(final int cases) {
        return random.nextInt(cases) == 0;
    }

    private static long merchant(final List<String> payout) {
        return Long.parseLong(payout.get(0).substring(payout.get(0).indexOf('-') + 1));
    }

    private static long amount(final List<String> payout) {
        return Long.parseLong(payout.get(5).replace(".", ""));
    }
}
