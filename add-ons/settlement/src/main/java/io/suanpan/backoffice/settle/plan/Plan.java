package io.suanpan.backoffice.settle.plan;

import com.typesafe.config.ConfigFactory;
import io.suanpan.backoffice.input.AmountForm;
import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.input.Currencies;
import io.suanpan.backoffice.input.InputFile;
import io.suanpan.backoffice.input.MapSettings;
import io.suanpan.backoffice.settle.calculation.BankCalendar;
import io.suanpan.backoffice.settle.calculation.Cycle;
import io.suanpan.backoffice.settle.calculation.Terms;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Settlement plan of one currency, from a file in HOCON. Every setting is in docs/operate/settle.md. Immutable. */
public final class Plan {
    /** Codes of the chart of accounts: merchants, deposits, wallets, receivers of shares, exchange positions, fees and subsidies. */
    public static final Set<Integer> USUAL_SOURCES_WITHOUT_BILLS = Set.of(2001, 2002, 2003, 2004, 2005, 3001, 4001, 5002);

    private static final int MOST_CODE = 0xFFFF;
    private static final int MOST_RESERVE_DAYS = 3_660;
    private static final int MOST_WAIT_DAYS = 31;
    private static final int PPM_DIGITS = 4;
    private static final String DATE = "must be a date such as 2026-11-24";
    private static final String CHARSET = "must be a character set, such as UTF-8 or GBK";

    private final Path file;
    private final int ledger;
    private final String currency;
    private final int decimals;
    private final long bankAccount;
    private final long controlAccount;
    private final Path merchants;
    private final Charset charset;
    private final String sheet;
    private final Path output;
    private final LocalDate start;
    private final String statementFiles;
    private final String issuer;
    private final boolean isChinese;
    private final boolean paysWithoutBills;
    private final SortedSet<Integer> sourcesWithoutBills;
    private final Bank bank;
    private final BankCalendar calendar;
    private final Codes codes;
    private final AccountKinds kinds;
    private final SortedMap<String, Terms> terms = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private Plan(final Path file, final Section plan) {
        this.file = file;
        ledger = (int) plan.number("ledger", null, 1, Integer.MAX_VALUE);
        currency = Currencies.of(ledger).orElse(null);
        plan.require(currency != null, "ledger", "must be the number of a currency in ISO 4217, such as 156 or 978");
        decimals = AmountForm.decimalsOf(currency);
        bankAccount = plan.number("bank-account", null, 1, Long.MAX_VALUE);
        controlAccount = plan.number("control-account", null, 1, Long.MAX_VALUE);
        plan.require(bankAccount != controlAccount, "control-account", "must differ from bank-account");
        merchants = plan.value("merchants", null, text -> beside(file, text), "must be the name of a file");
        charset = plan.value("merchants-charset", "UTF-8", Plan::charset, CHARSET);
        sheet = plan.text("merchants-sheet", "");
        output = plan.value("output", null, text -> beside(file, text), "must be the name of a directory");
        start = plan.value("start", "1970-01-01", Plan::date, DATE);
        statementFiles = plan.value("statement-files", "none", text -> text.matches("none|csv|xlsx|html") ? text : null,
            "must be none, csv, xlsx or html");
        issuer = plan.text("statement-issuer", statementFiles.equals("html") ? null : "");
        isChinese = plan.value("statement-language", "en", Map.of("en", false, "zh", true)::get, "must be en or zh");
        paysWithoutBills = plan.value("missing-bill", "wait", Map.of("wait", false, "pay", true)::get, "must be wait or pay");
        bank = bank(file, ledger, plan, plan.section("bank", "format", "name", "account", "bank", "paid-statuses", "answers-charset",
            "answers-decimal-mark",
            "wait-days", "check-digits", "map", "answers-map", "sepa", "address", "short-ids"));
        calendar = calendar(plan.section("calendar", "weekend", "holidays", "workdays"));
        codes = codes(plan.section("codes", "payments", "fees", "chargebacks", "payout", "reserve"));
        kinds = kinds(plan.section("account-codes", "merchants", "reserves"));
        sourcesWithoutBills = plan.list("sources-without-bills",
            Stream.concat(USUAL_SOURCES_WITHOUT_BILLS.stream(), kinds.merchants().stream()).toList(),
            Plan::code, "must be account codes from 1 to " + MOST_CODE);
        final Section all = plan.section("terms");
        for (final String name : all.names()) {
            all.require(terms.put(name, terms(name, all.section(name, "cycle", "minimum", "reserve", "refunds"))) == null, name,
                "differs from another name only in its letter case");
        }
        plan.require(!terms.isEmpty(), "terms", "needs at least one block, such as default { cycle = \"T+1\" }");
    }

    /**
     * Reads a plan. Its paths are relative to the file.
     *
     * @throws BadInputException if the file is no valid plan
     */
    public static Plan read(final Path file) {
        return new Plan(file, new Section(file.toString(), "", InputFile.settings(file).root(), "ledger", "bank-account", "control-account",
            "merchants", "merchants-charset", "merchants-sheet", "output", "start", "statement-files", "statement-issuer",
            "statement-language", "bank",
            "calendar", "codes", "account-codes", "terms", "missing-bill", "sources-without-bills"));
    }

    public int ledger() {
        return ledger;
    }

    /** Mirror of the bank account that pays. */
    public long bankAccount() {
        return bankAccount;
    }

    /** Account with the marks of the plan's runs. */
    public long controlAccount() {
        return controlAccount;
    }

    /** Directory of bank files and statements. */
    public Path output() {
        return output;
    }

    public String currency() {
        return currency;
    }

    public int decimals() {
        return decimals;
    }

    /** Writes an amount in the smallest unit for people, such as {@code 12.50 CNY}. */
    public String money(final long amount) {
        return amount(amount) + ' ' + currency;
    }

    /** The same without the currency, such as {@code 1,012.50}. */
    public String amount(final long amount) {
        final char[] text = new char[Integer.SIZE];
        int at = text.length;
        long rest = amount;
        for (int digit = -decimals; digit <= 0 || rest != 0; digit++, rest /= 10) {
            if (digit >= 0 && digit % 3 == 0 && at < text.length) {
                text[--at] = digit == 0 ? '.' : ',';
            }
            text[--at] = (char) ('0' + Math.abs(rest % 10));
        }
        if (amount < 0) {
            text[--at] = '-';
        }
        return new String(text, at, text.length - at);
    }

    public Path merchants() {
        return merchants;
    }

    Charset charset() {
        return charset;
    }

    /** Sheet of a workbook that has the merchants; empty = all visible ones. */
    String sheet() {
        return sheet;
    }

    /** First book date that a merchant's first statement lists. */
    public LocalDate start() {
        return start;
    }

    public Path file() {
        return file;
    }

    /** Extension of the file that each merchant gets; null = none. */
    public String statementFiles() {
        return statementFiles.equals("none") ? null : statementFiles;
    }

    /** Returns true if all money is confirmed when it is due, whatever its source. */
    public boolean paysWithoutBills() {
        return paysWithoutBills;
    }

    /** Codes of the accounts whose payments need no bill. */
    public Set<Integer> sourcesWithoutBills() {
        return Collections.unmodifiableSet(sourcesWithoutBills);
    }

    public Bank bank() {
        return bank;
    }

    /** Day on which the bank is asked to pay a run that has begun on a book date. */
    public LocalDate executionDate(final LocalDate begun) {
        return bank.sepa() == null ? begun : workingDay(begun);
    }

    /** First day from a date on which the bank pays. */
    public LocalDate workingDay(final LocalDate date) {
        return bank.sepa() == null ? calendar.atOrAfter(date) : Sepa.workingDay(date, calendar);
    }

    /** Last day on which the bank executes a file that it has on a date. */
    public LocalDate lastChance(final LocalDate date) {
        LocalDate day = workingDay(date);
        for (int i = 0; i < bank.waitDays(); i++) {
            day = workingDay(day.plusDays(1));
        }
        return day;
    }

    /** Returns true if news of a day should have led to the next by now. The statement of its last chance has a day to arrive. */
    public boolean isOverdue(final LocalDate day, final LocalDate today) {
        return today.isAfter(lastChance(day).plusDays(1));
    }

    /** Name of the sender of statements, and further lines such as its address. */
    public String issuer() {
        return issuer;
    }

    public boolean isChinese() {
        return isChinese;
    }

    public BankCalendar calendar() {
        return calendar;
    }

    public Codes codes() {
        return codes;
    }

    public AccountKinds kinds() {
        return kinds;
    }

    /** Cutoffs of all cycles in the settlement of a date. A cutoff is the last book date whose proceeds are due. */
    public List<LocalDate> cutoffs(final LocalDate date) {
        return terms().stream().map(each -> each.cycle().cutoff(date, calendar())).distinct().toList();
    }

    /** First book date whose postings a settlement after that of a date reads. */
    public LocalDate firstUnsettled(final LocalDate settled) {
        return cutoffs(settled).stream().filter(LocalDate.MIN::isBefore).min(LocalDate::compareTo).orElse(settled).plusDays(1);
    }

    public List<Terms> terms() {
        return List.copyOf(terms.values());
    }

    /** All settings that decide an amount or the bank file. Comments, order and paths do not count. */
    String essence() {
        return List.of(ledger, bankAccount, controlAccount, start, bank.format(), String.valueOf(bank.payer()), calendar, codes.essence(),
            terms)
            + Objects.toString(bank.sepa(), "") + (bank.map() == null ? "" : bank.map().essence());
    }

    private static Bank bank(final Path file, final int ledger, final Section plan, final Section bank) {
        final Bank.Format format = bank.value("format", "csv", Bank.Format::parse, "must be csv, pain.001 or pain.001.001.03");
        final SortedSet<String> paid = bank.list("paid-statuses", List.of("ACSC", "ACCC"),
            text -> text.matches("AC[A-Z]{2}") ? text : null, "must be statuses of ISO 20022 that begin with AC");
        final boolean isSepa = bank.value("sepa", "false", Map.of("true", true, "false", false)::get, "must be true or false");
        final Section address = bank.section("address", Address.PARTS.toArray(String[]::new));
        bank.require(!isSepa || (format != Bank.Format.CSV && ledger == Sepa.EURO), "sepa",
            "needs the format pain.001, and the ledger 978");
        bank.require(isSepa || !bank.has("address"), "address", "needs sepa = true");
        bank.require(format == Bank.Format.CSV || !bank.has("map"), "map", "needs the format csv");
        try {
            final Party payer = format == Bank.Format.CSV ? null
                : Party.of(bank.text("name", null), bank.text("account", null), bank.text("bank", ""));
            final Sepa sepa = isSepa ? new Sepa(Address.of(part -> address.text(part, ""))) : null;
            if (isSepa) {
                sepa.require(payer, sepa.payer());
            }
            return new Bank(format, payer, paid, answers(file, bank), bank.has("map") ? map(file, bank, "map", PayoutMap::of) : null, sepa,
                (int) bank.number("wait-days", "2", 0, MOST_WAIT_DAYS),
                bank.list("check-digits", List.of(), CheckDigits::parse, "must be luhn, cnaps or aba"),
                bank.value("short-ids", "false", Map.of("true", true, "false", false)::get, "must be true or false"));
        } catch (final IllegalArgumentException e) {
            plan.require(false, "bank", e.getMessage());
            throw e;
        }
    }

    private static AnswerMap answers(final Path file, final Section bank) {
        if (bank.has("answers-map")) {
            bank.require(!bank.has("answers-charset") && !bank.has("answers-decimal-mark"), "answers-map",
                "takes the place of answers-charset and answers-decimal-mark; set charset and decimal-mark in the map");
            return map(file, bank, "answers-map", AnswerMap::of);
        }
        return AnswerMap.of(bank.value("answers-charset", "UTF-8", Plan::charset, CHARSET),
            !bank.has("answers-decimal-mark") ? AmountForm.PLAIN
                : bank.value("answers-decimal-mark", null, Map.of(".", AmountForm.POINT, ",", AmountForm.COMMA)::get,
                    "must be \".\" or \",\""));
    }

    private static <T> T map(final Path file, final Section bank, final String name, final Function<MapSettings, T> reader) {
        return MapSettings.read(bank.value(name, null, text -> beside(file, text), "must be the name of a file"), ConfigFactory.empty(),
            reader);
    }

    private static BankCalendar calendar(final Section days) {
        final BankCalendar calendar = new BankCalendar(
            days.list("weekend", List.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY), Cycle::day, "must be days of the week, such as saturday"),
            days.list("holidays", List.of(), Plan::date, DATE), days.list("workdays", List.of(), Plan::date, DATE));
        days.require(calendar.weekend().size() < DayOfWeek.values().length, "weekend", "must leave a business day");
        days.require(Collections.disjoint(calendar.holidays(), calendar.workdays()), "workdays", "has a date that is also a holiday");
        return calendar;
    }

    /** Reads an account code or a transfer code; null = the text is none. */
    public static Integer code(final String text) {
        return Section.number(text, 1, MOST_CODE) == null ? null : Integer.valueOf(text);
    }

    private static AccountKinds kinds(final Section given) {
        final String rule = "must be account codes from 1 to " + MOST_CODE;
        return new AccountKinds(given.list("merchants", List.of(), Plan::code, rule), given.list("reserves", List.of(), Plan::code, rule));
    }

    private static Codes codes(final Section given) {
        final Function<String, Integer> code = Plan::code;
        final String rule = "must be transfer codes from 1 to " + MOST_CODE;
        final Codes codes = new Codes(given.list("payments", List.of(1, 5), code, rule), given.list("fees", List.of(2), code, rule),
            given.list("chargebacks", List.of(60, 61), code, rule), given.value("payout", "11", code, rule),
            given.value("reserve", "12", code, rule),
            Stream.of("payments", "fees", "chargebacks").flatMap(name -> given.list(name, List.of(), code, rule).stream())
                .collect(Collectors.toSet()),
            given.has("payments"));
        given.require(Collections.disjoint(codes.payments(), codes.fees()), "fees", "has a code that is also in payments");
        given.require(
            Collections.disjoint(codes.chargebacks(), codes.fees()) && Collections.disjoint(codes.chargebacks(), codes.payments()),
            "chargebacks", "has a code that is also in payments or fees");
        return codes;
    }

    private static Terms terms(final String name, final Section terms) {
        final Section reserve = terms.section("reserve", "percent", "days");
        final Section refunds = terms.section("refunds", "from-reserve", "advance");
        final long ppm = reserve.value("percent", "0", Plan::ppm, "must be 0 to 100, with at most 4 decimals");
        return new Terms(name, terms.value("cycle", null, Cycle::parse, Cycle.RULE), terms.number("minimum", "0", 0, Long.MAX_VALUE), ppm,
            (int) reserve.number("days", ppm > 0 ? null : "1", 1, MOST_RESERVE_DAYS),
            refunds.value("from-reserve", "false", Map.of("true", true, "false", false)::get, "must be true or false"),
            refunds.has("advance") ? refunds.number("advance", null, 0, Long.MAX_VALUE / 2) : -1);
    }

    private static Long ppm(final String percent) {
        return percent.matches("[0-9]{1,3}(\\.[0-9]{1,4})?")
            ? Section.number(new BigDecimal(percent).movePointRight(PPM_DIGITS).toPlainString(), 0, Terms.MILLION) : null;
    }

    /** Null = the text is no date. */
    public static LocalDate date(final String text) {
        try {
            return text.matches("[0-9]{4}-.*") ? LocalDate.parse(text) : null;
        } catch (final DateTimeParseException e) {
            return null;
        }
    }

    private static Charset charset(final String name) {
        try {
            return Charset.forName(name);
        } catch (final IllegalArgumentException e) {
            return null;
        }
    }

    /** Path of a name in a plan; null = it is empty, or no path. */
    public static Path beside(final Path file, final String name) {
        try {
            return name.isEmpty() ? null : file.resolveSibling(name);
        } catch (final InvalidPathException e) {
            return null;
        }
    }
}
