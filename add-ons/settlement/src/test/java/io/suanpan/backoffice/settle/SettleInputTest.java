package io.suanpan.backoffice.settle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.settle.bank.AnswerFile;
import io.suanpan.backoffice.settle.bank.Problems;
import io.suanpan.backoffice.settle.bank.ReportedStatus;
import io.suanpan.backoffice.settle.plan.Address;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.MerchantList;
import io.suanpan.backoffice.settle.plan.Party;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans, lists of merchants and answers: valid, wrong and damaged at random. */
@Tag(Campaign.SCALED)
class SettleInputTest {
    private static final String PLAN = """
        ledger = 156, bank-account = 1, control-account = 2, merchants = merchants.csv, output = out
        start = 2026-01-01, statement-files = xlsx, codes { payments = [1, 5], payout = 11 }
        bank { format = csv, paid-statuses = [ACSC] }
        calendar { weekend = [friday], holidays = [2026-10-01], workdays = [2026-10-09] }
        terms.default { cycle = "T+1", minimum = 100, refunds { advance = 5, from-reserve = true } }
        terms.risky { cycle = weekly monday, reserve { percent = 2.5, days = 30 } }
        """;
    private static final String HEADER = "account,name,bank_account,terms,reserve_account\n";
    private static final String REPORT = """
        <Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.002.001.03"><CstmrPmtStsRpt><OrgnlGrpInfAndSts><OrgnlMsgId>20261124-C2</OrgnlMsgId>
        <OrgnlNbOfTxs>2</OrgnlNbOfTxs><GrpSts>PART</GrpSts></OrgnlGrpInfAndSts><OrgnlPmtInfAndSts><OrgnlPmtInfId>20261124-C2</OrgnlPmtInfId>
        <TxInfAndSts><OrgnlEndToEndId>20261124-7</OrgnlEndToEndId><TxSts>RJCT</TxSts><StsRsnInf><Rsn><Cd>AC04</Cd></Rsn></StsRsnInf></TxInfAndSts>
        <TxInfAndSts><OrgnlEndToEndId>20261124-8</OrgnlEndToEndId><TxSts>ACSC</TxSts><OrgnlTxRef><Amt><InstdAmt Ccy="CNY">1.5</InstdAmt></Amt>
        </OrgnlTxRef></TxInfAndSts></OrgnlPmtInfAndSts></CstmrPmtStsRpt></Document>
        """;
    private static final List<String> PIECES = List.of("\"", ",", "\n", "{", "}", "[", "<", ">", "-", "0", "99999999999999999999", ".",
        "null", "\0",
        "茶", "${", "=", " ", "e9", "&");

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        minimun = 5                                 | line 7: minimun: unknown setting
        ledger = 1                                  | line 7: ledger: must be the number of a currency
        control-account = 1                         | control-account: must differ from bank-account
        terms.default.minimum = 1.5                 | terms.default.minimum: must be a whole number
        terms.default.cycle = daily                 | terms.default.cycle: must be T+0
        terms.default.reserve.percent = 101         | percent: must be 0 to 100
        terms.default.reserve.percent = 5           | terms.default.reserve.days: is missing
        terms.other = 5                             | terms.other: must be a block
        calendar.holidays = [2026-02-30]            | calendar.holidays: must be a date
        calendar.workdays = [2026-10-01]            | is also a holiday
        codes.fees = [1]                            | codes.fees: has a code that is also in payments
        bank.format = pain.001                      | bank.name: is missing
        bank.paid-statuses = [RJCT]                 | bank.paid-statuses: must be
        """)
    void shouldNameTheWrongSetting(final String setting, final String complaint) {
        assertBad(complaint, () -> plan(PLAN + setting));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        7,Other,1,default,                      | line 3: account 7 is in the file twice
        8,Other,1,risky,7                       | line 3: account 7 is in the file twice
        1,Bank,1,default,                       | is the plan's bank-account
        8,Other,1,risky,                        | needs a reserve_account
        8,Other,1,weekly,                       | needs one of the plan's terms
        8,Other,6.22202E+18,default,            | spreadsheet
        8,Other,DE89370400440532013001,default, | line 3: bank account: the check digits
        8,Other,6222020200001230000,default,    | only zeros after 15 digits
        8,Other,TBD,default,                    | is a placeholder
        8,Other,00000000,default,               | is a placeholder
        8,#REF!,1,default,                      | is a placeholder
        8,Other, Ltd,1,default,                 | must have 5 columns
        8,=1+1,1,default,                       | must not begin with =
        8,,1,default,                           | line 3: name:
        8.5,Other,1,default,                    | must be the id of an account
        """)
    void shouldNameTheWrongMerchant(final String row, final String complaint) throws IOException {
        Files.writeString(home.resolve("merchants.csv"), HEADER + "7,Shop,1,,\n" + row + "\n");
        final List<String> faults = faults(plan(PLAN));
        assertEquals(complaint.contains("twice") ? 2 : 1, faults.size());
        assertTrue(faults.get(0).contains(complaint), faults::toString);
    }

    @ParameterizedTest
    @CsvSource({"luhn, 79927398713, 1", "cnaps, 1, 102100099996", "cnaps, 1, 308584000013", "aba, 1, 021000021"})
    void shouldFindEachWrongDigit(final String rule, final String account, final String bank) throws IOException {
        final boolean isOfAccount = account.length() > 1;
        final String right = isOfAccount ? account : bank;
        final StringBuilder rows = new StringBuilder("account,name,bank_account,bank,terms\n");
        for (int i = 0; i < right.length() * 10; i++) {
            final String number = right.substring(0, i / 10) + i % 10 + right.substring(i / 10 + 1);
            rows.append(i + 10).append(",Shop,").append(isOfAccount ? number + ",1" : "1," + number).append(",\n");
        }
        Files.writeString(home.resolve("merchants.csv"), rows);
        final List<String> faults = faults(plan(PLAN + "bank.check-digits = [" + rule + "]"));
        assertEquals(right.length() * 9, faults.size());
        assertTrue(faults.stream().noneMatch(fault -> fault.contains(right)));
    }

    private static List<String> faults(final SettlementPlan plan) throws IOException {
        try (MerchantList list = MerchantList.read(plan)) {
            list.rewind();
            return list.next((int) list.count()).stream().map(Merchant::fault).filter(Objects::nonNull).toList();
        }
    }

    @Test
    void shouldRefuseAListWithoutMerchants() throws IOException {
        Files.writeString(home.resolve("merchants.csv"), HEADER);
        assertBad("has no merchants", () -> MerchantList.read(plan(PLAN)).close());
    }

    @Test
    void shouldReadADecimalCommaOnlyIfThePlanSaysSo() throws IOException {
        final String answer = "payout_id;status;amount\n20261124-7;paid;1.234,50\n";
        assertBad("bank.answers-decimal-mark", () -> rows(plan(PLAN), answer));
        try (AnswerFile file = AnswerFile.read(home.resolve("answer"), plan(PLAN + "bank.answers-decimal-mark = \",\""), null)) {
            assertEquals(123_450, ReportedStatus.read(file.statuses()).amount());
        }
    }

    @Test
    void shouldReadEveryMerchantAndFindAnyDuplicate() throws IOException {
        final SplittableRandom random = new SplittableRandom(Seeds.next(getClass()));
        final SettlementPlan plan = plan(PLAN);
        for (int round = 0; round < Campaign.size(5, 100); round++) {
            final int most = round == 0 ? 20_000 : 200; // more than a buffer takes
            final List<Merchant> merchants = random.longs(3, Long.MAX_VALUE).distinct().limit(random.nextInt(most / 4, most))
                .mapToObj(
                    id -> new Merchant(id, 0, plan.terms().get(0), new Party("S" + PIECES.get(random.nextInt(2)) + "茶", "00" + id, ""),
                        Address.NONE, null))
                .toList();
            final Function<Merchant, String> row = merchant -> merchant.account() + ",\"" + merchant.party().name().replace("\"", "\"\"")
                + "\","
                + merchant.party().account() + ",DEFAULT,\r\n";
            final String text = HEADER + merchants.stream().map(row).collect(Collectors.joining());
            Files.writeString(plan.merchants(), text);
            try (MerchantList list = MerchantList.read(plan)) {
                list.rewind();
                assertEquals(merchants, list.next(most));
            }
            Files.writeString(plan.merchants(), text + row.apply(merchants.get(random.nextInt(merchants.size()))));
            assertEquals(2, faults(plan).size());
        }
    }

    @Test
    void shouldReadEveryNumberThatItWrites() {
        final SplittableRandom random = new SplittableRandom(Seeds.next(getClass()));
        final Set<UUID> ids = new HashSet<>();
        for (int i = 0; i < 1_000; i++) {
            final PayoutNumber number = new PayoutNumber(LocalDate.ofEpochDay(random.nextInt(1, 2_932_897)),
                Math.max(1, random.nextLong(Long.MAX_VALUE) >>> random.nextInt(3)), random.nextBoolean());
            assertEquals(number, PayoutNumber.parse(number.toString()));
            for (final SettlementStep step : SettlementStep.values()) {
                final UUID id = step.id(number.bookDate(), number.account(), i % SettlementStep.ATTEMPTS);
                assertEquals(List.of(step, number.bookDate(), 8, true),
                    List.of(SettlementStep.of(id, number.account()), SettlementStep.date(id), id.version(), ids.add(id)));
                assertNull(SettlementStep.of(id, number.account() ^ 1L << random.nextInt(63)));
            }
        }
        assertEquals("5e771e00-512d-8000-8000-000001315411", PayoutNumber.parse("20261124-20010001").holdId().toString());
    }

    /** A damaged file is refused, or every row that it still has is a merchant, a verdict or a problem. */
    @Test
    void shouldSurviveDamagedFiles() throws IOException {
        final SplittableRandom random = new SplittableRandom(Seeds.next(getClass()));
        final SettlementPlan plan = plan(PLAN);
        int read = 0;
        for (int round = 0; round < Campaign.size(100, 2_000); round++) {
            final String settings = damage(PLAN, random);
            read += isRead(settings,
                () -> plan(settings).terms().forEach(terms -> terms.cycle().cutoff(Acquirer.FIRST_DAY, plan.calendar())));
            final String merchants = HEADER
                + damage("7,\"Shop, Ltd\",001,default,\n8,茶,GB82WEST12345698765432,risky,9\n10,B,3,,\n", random);
            read += isRead(merchants, () -> {
                Files.writeString(plan.merchants(), merchants);
                try (MerchantList list = MerchantList.read(plan)) {
                    assertTrue(list.count() >= count(merchants, "(?m)^\\d+,[^\"\n]*,.*,.*,\\d*$"));
                }
            });
            final String table = "payout_id,status,amount\n"
                + damage("20261124-7,paid,1.50\n20261124-8,rejected,2\n20261124-9,pending,\n", random);
            read += isRead(table, () -> assertTrue(rows(plan, table) >= count(table, "(?m)^[^\"\n]*(paid|rejected|pending)[^\"\n]*$")));
            final String report = damage(REPORT, random);
            read += isRead(report, () -> assertTrue(rows(plan, report) >= count(report, "<OrgnlEndToEndId>")));
        }
        assertTrue(read > 10, "some damage is harmless");
    }

    private long rows(final SettlementPlan plan, final String answer) throws IOException {
        try (Problems problems = new Problems(null);
            AnswerFile file = AnswerFile.read(Files.writeString(home.resolve("answer"), answer), plan, problems)) {
            return file.count() + problems.count();
        }
    }

    private static long count(final String text, final String pattern) {
        return Pattern.compile(pattern).matcher(text).results().count();
    }

    private static String damage(final String text, final SplittableRandom random) {
        final StringBuilder damaged = new StringBuilder(text);
        for (int i = random.nextInt(3); i >= 0 && !damaged.isEmpty(); i--) {
            final int at = random.nextInt(damaged.length());
            switch (random.nextInt(4)) {
                case 0 -> damaged.delete(at, at + 1 + random.nextInt(12));
                case 1 -> damaged.insert(random.nextInt(damaged.length()), damaged.substring(at, Math.min(damaged.length(), at + 9)));
                default -> damaged.replace(at, at + random.nextInt(2), PIECES.get(random.nextInt(PIECES.size())));
            }
        }
        return damaged.toString();
    }

    private static int isRead(final String input, final Executable reading) {
        try {
            reading.execute();
            return 1;
        } catch (final BadInputException e) {
            return 0;
        } catch (final Throwable e) {
            throw new AssertionError(input, e);
        }
    }

    private SettlementPlan plan(final String text) throws IOException {
        return SettlementPlan.read(Files.writeString(home.resolve("plan.conf"), text));
    }

    private static void assertBad(final String complaint, final Executable reading) {
        final String message = assertThrows(BadInputException.class, reading).getMessage();
        assertTrue(message.contains(complaint), message);
    }
}
