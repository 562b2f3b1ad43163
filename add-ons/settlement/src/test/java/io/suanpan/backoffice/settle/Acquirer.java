package io.suanpan.backoffice.settle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.suanpan.backoffice.settle.bank.AnswerReport;
import io.suanpan.backoffice.settle.bank.BankAnswers;
import io.suanpan.backoffice.settle.bank.SettleProgress;
import io.suanpan.backoffice.settle.calculation.Line;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.client.Request;
import io.suanpan.client.SuanpanClient;
import io.suanpan.testkit.TestLedger;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Books, plan and merchants of a test. Several can follow each other on one ledger; merchants have numbers from 1. */
final class Acquirer {
    /** A Monday. */
    static final LocalDate FIRST_DAY = LocalDate.of(2020, 1, 6);
    static final String DAILY = "terms.default.cycle = \"T+0\"";

    private static final AtomicLong IDS = new AtomicLong();

    final SuanpanClient client;
    final Path home;
    final long channel;
    final long bank;
    final long control;
    LocalDate today;

    private final long base;
    private final List<String> rows = new ArrayList<>();
    private String output = "out";

    Acquirer(final TestLedger ledger, final Path directory, final LocalDate firstDay, final String plan) throws IOException {
        this(ledger.client(), directory, firstDay, plan);
    }

    Acquirer(final SuanpanClient client, final Path directory, final LocalDate firstDay, final String plan) throws IOException {
        this.client = client;
        base = IDS.incrementAndGet() * 100_000;
        home = Files.createDirectory(directory.resolve("acquirer-" + base));
        channel = base + 90_001;
        bank = base + 90_002;
        control = base + 90_003;
        Map.of(channel, 1001, bank, 1002, control, 2909).forEach((id, code) -> send(Command.openAccount(id).ledger(156).code(code)));
        today = firstDay;
        send(Command.dayCut(today));
        plan(plan);
    }

    void plan(final String settings) throws IOException {
        Files.writeString(home.resolve("plan.conf"),
            "ledger = 156, bank-account = " + bank + ", control-account = " + control + ", merchants = merchants.csv, output = out\n"
                + "missing-bill = pay\n" + settings);
    }

    /** Moves all merchants to a second plan. */
    void move(final String settings) throws IOException {
        client.execute(Command.openAccount(control + 1).ledger(156).code(2909));
        output = "moved";
        plan(settings + ", output = moved, control-account = " + (control + 1));
    }

    SettlementPlan plan() {
        return SettlementPlan.read(home.resolve("plan.conf"));
    }

    long account(final int merchant) {
        return base + merchant;
    }

    long reserve(final int merchant) {
        return base + 40_000 + merchant;
    }

    /** Opens the next merchant. */
    Acquirer merchant(final String terms, final boolean hasReserve) throws IOException {
        final int merchant = rows.size() + 1;
        send(Command.openAccount(account(merchant)).ledger(156).code(2001).debitsMustNotExceedCredits());
        if (hasReserve) {
            send(Command.openAccount(reserve(merchant)).ledger(156).code(2003).debitsMustNotExceedCredits());
        }
        rows.add(account(merchant) + ",Shop " + merchant + ",00" + merchant + "," + terms + "," + (hasReserve ? reserve(merchant) : ""));
        list(rows);
        return this;
    }

    Acquirer merchants(final int count) throws IOException {
        for (int i = 0; i < count; i++) {
            merchant("default", false);
        }
        return this;
    }

    List<String> rows() {
        return List.copyOf(rows);
    }

    /** Each acquirer has a bank of its own, because a closed bank account is closed for the whole ledger. */
    void list(final List<String> merchants) throws IOException {
        Files.writeString(home.resolve("merchants.csv"),
            "account,bank,name,bank_account,terms,reserve_account\n"
                + merchants.stream().map(row -> row.replaceFirst(",", "," + base + ",") + "\n").collect(Collectors.joining()));
    }

    Outcome send(final Request<Outcome> command) {
        final Outcome outcome = client.execute(command);
        assertEquals(Outcome.Status.SUCCEEDED, outcome.status(), outcome::toString);
        return outcome;
    }

    static Command identified(final Command command) {
        return command.id(IDS.incrementAndGet());
    }

    UUID pay(final int merchant, final long amount) {
        return send(
            identified(Command.transfer()).debitAccountId(channel).creditAccountId(account(merchant)).amount(amount).ledger(156).code(1))
            .id();
    }

    /** Takes money from a merchant: 2 is a fee, 60 a chargeback. */
    Command charge(final int merchant, final long amount, final int code) {
        return identified(Command.transfer()).debitAccountId(account(merchant)).creditAccountId(channel).amount(amount).ledger(156)
            .code(code);
    }

    /** The same as a fact of the channel, which can take more than is available. */
    OrderCommand fact(final int merchant, final long amount, final int code) {
        return OrderCommand.pay("F" + IDS.incrementAndGet(), account(merchant), channel, amount).code(code).byChannel();
    }

    Command refund(final UUID payment, final long amount) {
        return identified(Command.refund(payment)).amount(amount);
    }

    /** Closes the book date, and returns it. */
    LocalDate cut() {
        today = today.plusDays(1);
        send(Command.dayCut(today));
        return today.minusDays(1);
    }

    Settlement settlement() {
        return settlement(client);
    }

    Settlement settlement(final SuanpanClient through) {
        return new Settlement(through, plan(), SettleProgress.NONE);
    }

    /** Closes and settles the book date, and returns its payouts. */
    Map<Integer, Long> night() throws IOException {
        final LocalDate date = cut();
        settlement().run(date);
        return payouts(date);
    }

    Path file(final String kind, final LocalDate date) {
        return home.resolve(output).resolve(kind + "-" + date + ".csv");
    }

    /** Amounts in the bank file, by merchant. */
    Map<Integer, Long> payouts(final LocalDate date) throws IOException {
        final Map<Integer, Long> payouts = new TreeMap<>();
        for (final Map<String, String> row : table(file("payouts", date))) {
            assertNull(payouts.put((int) (Long.parseLong(row.get("payout_id").substring(9)) - base), fen(row.get("amount"))));
        }
        return payouts;
    }

    /** Lines that are not 0, by merchant. Fails unless they add up to the payout. */
    Map<Integer, Map<String, Long>> statements(final LocalDate date) throws IOException {
        final Map<Integer, Map<String, Long>> statements = new TreeMap<>();
        for (final Map<String, String> row : table(file("statements", date))) {
            final Map<String, Long> lines = new TreeMap<>();
            Line.ALL.forEach(line -> lines.put(line.column(), fen(row.get(line.column()))));
            assertEquals(fen(row.get("payout")), lines.values().stream().mapToLong(Long::longValue).sum(), row::toString);
            lines.values().removeIf(amount -> amount == 0);
            statements.put((int) (Long.parseLong(row.get("account")) - base), lines);
        }
        return statements;
    }

    String number(final LocalDate date, final int merchant) {
        return date.toString().replace("-", "") + "-" + account(merchant);
    }

    AnswerReport answer(final LocalDate date, final int merchant, final String status) throws IOException {
        return answer("payout_id,status\n" + number(date, merchant) + "," + status + "\n");
    }

    AnswerReport answer(final String content) throws IOException {
        return new BankAnswers(client, plan()).apply(Files.writeString(home.resolve("answer"), content));
    }

    /** Balance less holds. */
    long free(final long account) {
        final Account found = client.execute(Account.read(account));
        return found.creditsPosted() - found.debitsPosted() - found.debitsPending();
    }

    /** Amount that the bank is to pay. */
    long held() {
        return client.execute(Account.read(bank)).creditsPending();
    }

    long paid() {
        return free(bank);
    }

    List<String> outputs() throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("out"))) {
            return files.map(file -> file.getFileName().toString()).filter(name -> !name.equals(".newest")).sorted().toList();
        }
    }

    private static long fen(final String amount) {
        return new BigDecimal(amount).movePointRight(2).longValueExact();
    }

    private static List<Map<String, String>> table(final Path file) throws IOException {
        final List<String[]> lines = !Files.exists(file) ? List.of()
            : Files.readAllLines(file).stream().map(line -> line.replaceAll("[\"\t\uFEFF]", "").split(",", -1)).toList();
        return lines.stream().skip(1)
            .map(row -> IntStream.range(0, row.length).boxed().collect(Collectors.toMap(i -> lines.get(0)[i], i -> row[i]))).toList();
    }
}
