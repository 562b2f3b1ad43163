package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.settle.Settlement;
import io.suanpan.backoffice.settle.bank.AnswerReport;
import io.suanpan.backoffice.settle.bank.BankAnswers;
import io.suanpan.backoffice.settle.bank.SettleProgress;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Decision;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.Flag;
import io.suanpan.client.Outcome;
import io.suanpan.client.Request;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.input.file.AmountForm;
import io.suanpan.testkit.TestLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Acquirer with one channel, one merchant and one bank account, on a ledger of its own. Days count from 0; order numbers are decimal. */
final class Shop implements AutoCloseable {
    static final long CHANNEL = 1001;
    static final long BANK = 1002;
    static final long MERCHANT = 2001;
    static final long SUSPENSE = 2901;
    static final long COSTS = 5001;
    static final long MARKET = 12_001;
    /** A source without bills. */
    static final long WALLET = 992_004;
    /** A Monday. */
    static final LocalDate FIRST = LocalDate.of(2020, 1, 6);
    static final String CHARGE = "Bank charge";
    static final String SETTLES = "settlement { plans = [plan.conf], answers = answers }\n";
    static final String PROVES = "banks.156.statements = [\"camt-{yyyymmdd}.xml\"]\n";

    final TestLedger ledger = TestLedger.open(new MapHistory());
    final Path home;
    /** A test can connect to other books. */
    SuanpanClient client;

    private final List<Long> accounts = new ArrayList<>();
    private int today;
    private long ids;
    private long bankBalance;

    /** Format of the bank's statements. MT940 keeps 16 characters of an id. */
    enum Form {
        CAMT, MT940, TABLE
    }

    Shop(final Path home, final String settings) throws IOException {
        this(home, settings, null);
    }

    /** Keeps its books behind a client, unless that is null. */
    Shop(final Path home, final String settings, final SuanpanClient other) throws IOException {
        client = other == null ? ledger.client() : other;
        this.home = home;
        List.of(CHANNEL, BANK, MERCHANT, SUSPENSE, COSTS, WALLET, 2909L)
            .forEach(this::account);
        send(Command.dayCut(FIRST));
        Files.createDirectory(home.resolve("answers"));
        write("map.conf", "columns { merchant-no = no, amount = amount, status = state }, unit = minor, refunds = negative\n"
            + "statuses { ok = success, later = pending, no = failed }");
        merchants();
        terms("");
        plan(settings);
    }

    /** Writes the list: the usual merchant, and further rows. */
    void merchants(final String... rows) throws IOException {
        write("merchants.csv",
            "account,name,bank_account,terms,reserve_account\n" + MERCHANT + ",Shop,001,default,\n" + String.join("\n", rows));
    }

    /** Lists a marketplace, which gets 30 % by the rule "market", and further merchants. Bills then name kinds and steps. */
    void market(final String... rows) throws IOException {
        account(MARKET);
        merchants(MARKET + ",Market,2,default,\n" + String.join("\n", rows));
        send(Command.setRule("market", Fee.to(MARKET, 30).ratePpm(300_000)));
        write("map.conf", """
            columns { merchant-no = no, refund-no = step, dispute-no = step, amount = amount, kind = kind, status = state }
            unit = minor, refunds = negative, statuses { ok = success, later = pending, no = failed }
            kinds { P = payment, R = refund, C = chargeback, O = other }
            """);
    }

    void terms(final String settings) throws IOException {
        write("plan.conf", "ledger = 156, bank-account = 1002, control-account = 2909, merchants = merchants.csv, output = out\n"
            + "terms.default.cycle = \"T+0\", calendar.weekend = []\n" + settings);
    }

    AnswerReport decide(final String number, final Decision decision) throws IOException {
        return new BankAnswers(client, SettlementPlan.read(home.resolve("plan.conf"))).decide(PayoutNumber.parse(number), decision);
    }

    /** Opens an account whose last four digits are its code. */
    void account(final long id, final Flag... flags) {
        send(Command.openAccount(id).ledger(156).code((int) (id % 10_000)).flags(flags));
        accounts.add(id);
    }

    void plan(final String settings) throws IOException {
        write("night.conf", "first-date = " + FIRST + "\nchannels.pay { account = 1001, ledger = 156, format = csv, map = map.conf, "
            + "bill = \"bill-{date}.csv\", key = user_data_64, suspense = 2901, stop-above = 1000, ignore = [no-totals] }\n" + settings);
    }

    static LocalDate day(final int day) {
        return FIRST.plusDays(day);
    }

    Path write(final String name, final String text) throws IOException {
        return Files.writeString(home.resolve(name), text);
    }

    UUID send(final Request<Outcome> command) {
        final Outcome outcome = client.execute(command);
        assertEquals(Outcome.Status.SUCCEEDED, outcome.status(), outcome::toString);
        return outcome.id();
    }

    Command posting(final Command command, final long debit, final long credit, final long amount, final int code) {
        return command.id(++ids).debitAccountId(debit).creditAccountId(credit).amount(amount).ledger(156).code(code);
    }

    void move(final long debit, final long credit, final long amount, final int code) {
        send(posting(Command.transfer(), debit, credit, amount, code));
    }

    UUID pay(final long order, final long amount) {
        return send(posting(Command.transfer(), CHANNEL, MERCHANT, amount, 1).userData64(order));
    }

    void refund(final UUID payment, final long number, final long amount) {
        send(Command.refund(payment).id(++ids).amount(amount).userData64(number));
    }

    /** Closes the day, whose bill has rows such as {@code 7,100} or {@code 7,100,later}. */
    void end(final String... rows) throws IOException {
        bill(today, rows);
        cut();
    }

    void cut() {
        ledger.advance(Duration.ofDays(1));
        send(Command.dayCut(day(++today)));
    }

    Path bill(final int day, final String... rows) throws IOException {
        return write("bill-" + day(day) + ".csv", "no,amount,state\n"
            + List.of(rows).stream().map(row -> row + (row.matches(".*[a-z]") ? "\n" : ",ok\n")).collect(Collectors.joining()));
    }

    /** Writes the bank's statement that follows the last one, as camt.053. */
    Path statement(final int day, final String... entries) throws IOException {
        return statement(Form.CAMT, day, entries);
    }

    /** An entry has an amount, and can go on with an end-to-end id and a text, each behind a blank. {@link #CHARGE} is a text. */
    Path statement(final Form form, final int day, final String... entries) throws IOException {
        final StringBuilder lines = new StringBuilder();
        final String opening = balance(form, "OPBD", day);
        for (final String entry : entries) {
            final String[] parts = Arrays.copyOf(entry.split(" ", 3), 3);
            bankBalance += Long.parseLong(parts[0]);
            lines.append(
                line(form, day, Long.parseLong(parts[0]), Objects.toString(parts[1], "NOTPROVIDED"), Objects.toString(parts[2], "")));
        }
        final String closing = balance(form, "CLBD", day);
        return write("camt-" + day(day).toString().replace("-", "") + ".xml", switch (form) {
            case CAMT -> "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:camt.053.001.02'><BkToCstmrStmt><Stmt><Id>1</Id><Acct><Id><Othr>"
                + "<Id>42</Id></Othr></Id></Acct>" + opening + closing + lines + "</Stmt></BkToCstmrStmt></Document>";
            case MT940 -> ":20:1\n:25:42\n:28C:" + (day + 1) + "\n:60F:" + opening + lines + ":62F:" + closing + "-\n";
            case TABLE -> "日期,支出,收入,余额,币种,用途\n" + lines;
        });
    }

    private String line(final Form form, final int day, final long amount, final String id, final String text) {
        final String digits = AmountForm.text(Math.abs(amount), 2);
        return switch (form) {
            case CAMT -> "<Ntry>" + amount(amount) + "<Sts>BOOK</Sts>"
                + (text.equals(CHARGE) ? "<BkTxCd><Domn><Cd>PMNT</Cd><Fmly><Cd>ICDT</Cd><SubFmlyCd>CHRG</SubFmlyCd></Fmly></Domn></BkTxCd>"
                    : "")
                + "<NtryDtls><TxDtls><Refs>" + (id.contains("-C") ? "<MsgId>" + id + "</MsgId>" : "<EndToEndId>" + id + "</EndToEndId>")
                + "</Refs></TxDtls></NtryDtls></Ntry>";
            case MT940 ->
                ":61:" + shortDate(day) + (amount < 0 ? 'D' : 'C') + digits.replace('.', ',') + (text.equals(CHARGE) ? "NCHG" : "NTRF")
                    + id.substring(0, Math.min(16, id.length())) + '\n' + (text.isEmpty() ? "" : ":86:" + text + '\n');
            case TABLE -> day(day) + (amount < 0 ? "," + digits + ",-," : ",-," + digits + ',') + AmountForm.text(bankBalance, 2) + ",人民币,"
                + (text.isEmpty() || text.equals(CHARGE) ? id + ' ' : "") + text + '\n';
        };
    }

    private static String shortDate(final int day) {
        return day(day).toString().replace("-", "").substring(2);
    }

    private String balance(final Form form, final String type, final int day) {
        if (form == Form.MT940) {
            return (bankBalance < 0 ? 'D' : 'C') + shortDate(day) + "CNY" + AmountForm.text(Math.abs(bankBalance), 2).replace('.', ',')
                + '\n';
        }
        return "<Bal><Tp><CdOrPrtry><Cd>" + type + "</Cd></CdOrPrtry></Tp>" + amount(bankBalance) + "<Dt><Dt>" + day(day)
            + "</Dt></Dt></Bal>";
    }

    private static String amount(final long minor) {
        return "<Amt Ccy='CNY'>" + AmountForm.text(Math.abs(minor), 2) + "</Amt><CdtDbtInd>" + (minor < 0 ? "DBIT" : "CRDT")
            + "</CdtDbtInd>";
    }

    static String payout(final int day) {
        return day(day).toString().replace("-", "") + '-' + MERCHANT;
    }

    void answer(final int day, final String status) throws IOException {
        write("answers/" + day + ".csv", "payout_id,status\n" + payout(day) + ',' + status + '\n');
    }

    NightReport night() throws IOException {
        return night(run -> run);
    }

    NightReport night(final UnaryOperator<NightRun> options) throws IOException {
        return night(client, options);
    }

    /** Ends a run after it has reserved its payouts, and before any file exists. Does nothing special if it settles no date. */
    void killedNight() throws IOException {
        try {
            night(client, run -> run, (_, _) -> {
                throw new CancellationException();
            });
        } catch (CancellationException _) {
            // This is the kill.
        }
    }

    /** Amounts in the bank file of a day, by merchant; empty = there is no such file. */
    Map<Long, Long> bankFile(final int day) throws IOException {
        final String file = "out/payouts-" + day(day) + ".csv";
        return !Files.exists(home.resolve(file)) ? Map.of()
            : rows(file).stream().collect(
                Collectors.toMap(row -> PayoutNumber.parse(row.getFirst()).account(), row -> Long.valueOf(row.get(5).replace(".", ""))));
    }

    /** Lets bills have the columns kind, no, step and amount, and match by order numbers. */
    void sellByOrders(final String settings) throws IOException {
        plan(SETTLES + "channels.pay.key = user_data_128\n" + settings);
        write("map.conf", """
            columns { merchant-no = no, refund-no = step, dispute-no = step, amount = amount, kind = kind }
            unit = minor, refunds = negative, kinds { P = payment, R = refund, C = chargeback }
            """);
    }

    /** Writes such a bill, with rows such as {@code P,A1,,100}. */
    void orderBill(final int day, final String... rows) throws IOException {
        write("bill-" + day(day) + ".csv", "kind,no,step,amount\n" + Stream.of(rows).map(row -> row + '\n').collect(Collectors.joining()));
    }

    NightReport night(final SuanpanClient through, final UnaryOperator<NightRun> options) throws IOException {
        return night(through, options, SettleProgress.NONE);
    }

    private NightReport night(final SuanpanClient through, final UnaryOperator<NightRun> options, final SettleProgress progress)
        throws IOException {
        return options.apply(new NightRun(through,
            (currency, code, onlyInDebit, found) -> found.accept(accounts.stream().mapToLong(id -> id)
                .filter(id -> id % 10_000 == code).toArray()),
            _ -> found -> found.accept(accounts.stream().mapToLong(id -> id).toArray()),
            NightPlan.read(home.resolve("night.conf")), day(today), (task, rows, part, whole) -> {}, progress)).run();
    }

    /** Settlement as the command line makes it. */
    Settlement settlement() {
        final SettlementPlan plan = SettlementPlan.read(home.resolve("plan.conf"));
        final DayPostings days = new DayPostings(home.resolve("cache"), ReconcileProgress.NONE);
        return new Settlement(client, plan, SettleProgress.NONE).reading(days);
    }

    /** Newest book date that is settled; 1970 = none is. */
    LocalDate settled() {
        return Runs.read(client, 2909).settled();
    }

    Breaks breaks() {
        return new Breaks(new Books(client), NightPlan.read(home.resolve("night.conf")), day(today), ReconcileProgress.NONE);
    }

    /** States of a step for all dates, each with its count unless that is 0. */
    static String states(final NightReport report, final NightStep step) {
        return report.dates().stream().map(date -> report.note(date, step))
            .map(note -> note.state().text() + (note.count() == 0 ? "" : ":" + note.count())).collect(Collectors.joining(" "));
    }

    /** Cells of the list of open items, without its header. */
    List<List<String>> open() throws IOException {
        return rows("nights/open-pay.csv");
    }

    List<List<String>> unpaid() throws IOException {
        return rows("nights/unpaid-2909.csv");
    }

    List<List<String>> rows(final String file) throws IOException {
        return Files.readAllLines(home.resolve(file)).stream().skip(1)
            .map(line -> List.of(line.replaceAll("[\"\t]", "").split(",", -1))).toList();
    }

    /** State, age, outcome and both amounts of each open item, sorted. */
    List<String> items() throws IOException {
        return open().stream().map(row -> String.join(" ", row.get(1), row.get(3), row.get(4), row.get(9) + '/' + row.get(10))).sorted()
            .toList();
    }

    /** Writes off each break that is not carried. Returns their effects on the channel's debt, sorted. */
    List<Long> correct() throws IOException {
        final List<Break> open = breaks().list().stream().filter(each -> each.state() == Break.State.DIFFERENCE).toList();
        for (final Break each : open) {
            breaks().decide(each.id().toString(), Breaks.Choice.US);
        }
        return open.stream().map(Break::owed).sorted().toList();
    }

    /** Decides all breaks that are open now, unless an earlier decision ends them. */
    void decideAll(final Breaks.Choice choice) throws IOException {
        for (final Break each : breaks().list()) {
            breaks().decide(each.id().toString(), choice);
        }
    }

    /** Sum of the payouts that wait for the bank. */
    long held() {
        return client.execute(Account.read(BANK)).creditsPending();
    }

    @Override
    public void close() {
        ledger.close();
    }

    /** In a campaign, the cases that have their turn; otherwise one, by the seed. */
    static <T> List<T> inTurn(final T[] cases) {
        final List<T> chosen = Campaign.isOn() ? Campaign.inTurn(List.of(cases))
            : List.of(cases[Math.floorMod(Seeds.next(Shop.class), cases.length)]);
        return IntStream.range(0, Campaign.size(1, chosen.size())).mapToObj(i -> chosen.get(i % chosen.size())).toList();
    }
}
