package io.suanpan.backoffice.settle.plan;

import com.typesafe.config.ConfigFactory;
import io.suanpan.backoffice.settle.calculation.BankCalendar;
import io.suanpan.backoffice.settle.calculation.Cycle;
import io.suanpan.backoffice.settle.calculation.Terms;
import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Currencies;
import io.suanpan.input.file.MapSettings;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Settlement plan of one currency, from a file in HOCON. Every setting is in docs/reference/settlement.md. Immutable.
 *
 * @param bankAccount         mirror of the bank account that pays
 * @param controlAccount      account with the marks of the plan's runs
 * @param sheet               sheet of a workbook that has the merchants; empty = all visible ones
 * @param output              directory of bank files and statements
 * @param start               first book date that a merchant's first statement lists
 * @param statementFiles      extension of the file that each merchant gets; null = none
 * @param issuer              name of the sender of statements, and further lines such as its address
 * @param paysWithoutBills    true if all money is confirmed when it is due, whatever its source
 * @param sourcesWithoutBills codes of the accounts whose payments need no bill
 */
public record SettlementPlan(Path file, int ledger, String currency, int decimals, long bankAccount, long controlAccount, Path merchants,
    Charset charset, String sheet, Path output, LocalDate start, String statementFiles, String issuer, boolean isChinese,
    boolean paysWithoutBills, Set<Integer> sourcesWithoutBills, Bank bank, BankCalendar calendar, Codes codes, AccountKinds kinds,
    Map<String, Terms> termsByName) {
    /** Codes of the chart of accounts: merchants, deposits, wallets, receivers of shares, exchange positions, fees and subsidies. */
    public static final Set<Integer> USUAL_SOURCES_WITHOUT_BILLS = Set.of(2001, 2002, 2003, 2004, 2005, 3001, 4001, 5002);

    private static final int MOST_RESERVE_DAYS = 3_660;
    private static final int MOST_WAIT_DAYS = 31;
    private static final int PPM_DIGITS = 4;
    public static final String DATE = "must be a date such as 2026-11-24";
    private static final String CHARSET = "must be a character set, such as UTF-8 or GBK";

    /**
     * Reads a plan. Its paths are relative to the file.
     *
     * @throws BadInputException if the file is no valid plan
     */
    public static SettlementPlan read(final Path file) {
        final Section plan = Section.read(file, "ledger", "bank-account", "control-account", "merchants", "merchants-charset",
            "merchants-sheet", "output", "start", "statement-files", "statement-issuer", "statement-language", "bank", "calendar", "codes",
            "account-codes", "terms", "missing-bill", "sources-without-bills");
        final int ledger = (int) plan.number("ledger", null, 1, Integer.MAX_VALUE);
        final String currency = Currencies.of(ledger).orElse(null);
        plan.require(currency != null, "ledger", "must be the number of a currency in ISO 4217, such as 156 or 978");
        plan.require(plan.account("bank-account") != plan.account("control-account"), "control-account", "must differ from bank-account");
        final String files = plan.value("statement-files", "none", text -> text.matches("none|csv|xlsx|html") ? text : null,
            "must be none, csv, xlsx or html");
        final Section given = plan.section("account-codes", "merchants", "reserves");
        final AccountKinds kinds = new AccountKinds(given.codes("merchants", List.of()), given.codes("reserves", List.of()));
        final List<Integer> unbilled = Stream.concat(USUAL_SOURCES_WITHOUT_BILLS.stream(), kinds.merchants().stream()).toList();
        return new SettlementPlan(file, ledger, currency, AmountForm.decimalsOf(currency), plan.account("bank-account"),
            plan.account("control-account"), plan.path("merchants", null),
            plan.value("merchants-charset", "UTF-8", SettlementPlan::charset, CHARSET),
            plan.text("merchants-sheet", ""), plan.path("output", null), plan.value("start", "1970-01-01", SettlementPlan::date, DATE),
            files.equals("none") ? null : files, plan.text("statement-issuer", files.equals("html") ? null : ""),
            plan.is("statement-language", "en", "zh"), plan.is("missing-bill", "wait", "pay"),
            Collections.unmodifiableSet(plan.codes("sources-without-bills", unbilled)), bank(ledger, plan),
            calendar(plan.section("calendar", "weekend", "holidays", "workdays")),
            codes(plan.section("codes", "payments", "fees", "chargebacks", "payout", "reserve")), kinds, terms(plan));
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

    /** First book date whose postings a settlement after that of a date reads. */
    public LocalDate firstUnsettled(final LocalDate settled) {
        return terms().stream().map(each -> each.cycle().cutoff(settled, calendar)).filter(LocalDate.MIN::isBefore)
            .min(LocalDate::compareTo).orElse(settled).plusDays(1);
    }

    public List<Terms> terms() {
        return List.copyOf(termsByName.values());
    }

    /** All settings that decide an amount or the bank file. Comments, order and paths do not count. */
    String essence() {
        return List.of(ledger, bankAccount, controlAccount, start, bank.format(), String.valueOf(bank.payer()), calendar, codes.essence(),
            termsByName) + Objects.toString(bank.sepa(), "") + (bank.map() == null ? "" : bank.map().essence());
    }

    private static Bank bank(final int ledger, final Section plan) {
        final Section bank = plan.section("bank", "format", "name", "account", "bank", "paid-statuses", "answers-charset",
            "answers-decimal-mark", "wait-days", "check-digits", "map", "answers-map", "sepa", "address", "short-ids");
        final Bank.Format format = bank.value("format", "csv", Bank.Format::parse, "must be csv, pain.001 or pain.001.001.03");
        final SortedSet<String> paid = bank.list("paid-statuses", List.of("ACSC", "ACCC"),
            text -> text.matches("AC[A-Z]{2}") ? text : null, "must be statuses of ISO 20022 that begin with AC");
        final boolean isSepa = bank.flag("sepa");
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
            return new Bank(format, payer, paid, answers(bank),
                bank.has("map") ? MapSettings.read(bank.path("map", null), ConfigFactory.empty(), PayoutMap::of) : null, sepa,
                (int) bank.number("wait-days", "2", 0, MOST_WAIT_DAYS),
                bank.list("check-digits", List.of(), CheckDigits::parse, "must be luhn, cnaps or aba"), bank.flag("short-ids"));
        } catch (final IllegalArgumentException e) {
            plan.require(false, "bank", e.getMessage());
            throw e;
        }
    }

    private static AnswerMap answers(final Section bank) {
        if (bank.has("answers-map")) {
            bank.require(!bank.has("answers-charset") && !bank.has("answers-decimal-mark"), "answers-map",
                "takes the place of answers-charset and answers-decimal-mark; set charset and decimal-mark in the map");
            return MapSettings.read(bank.path("answers-map", null), ConfigFactory.empty(), AnswerMap::of);
        }
        return AnswerMap.of(bank.value("answers-charset", "UTF-8", SettlementPlan::charset, CHARSET),
            !bank.has("answers-decimal-mark") ? AmountForm.PLAIN
                : bank.value("answers-decimal-mark", null, Map.of(".", AmountForm.POINT, ",", AmountForm.COMMA)::get,
                    "must be \".\" or \",\""));
    }

    private static BankCalendar calendar(final Section days) {
        final BankCalendar calendar = new BankCalendar(
            days.list("weekend", List.of(DayOfWeek.SATURDAY, DayOfWeek.SUNDAY), Cycle::day, "must be days of the week, such as saturday"),
            days.list("holidays", List.of(), SettlementPlan::date, DATE), days.list("workdays", List.of(), SettlementPlan::date, DATE));
        days.require(calendar.weekend().size() < DayOfWeek.values().length, "weekend", "must leave a business day");
        days.require(Collections.disjoint(calendar.holidays(), calendar.workdays()), "workdays", "has a date that is also a holiday");
        return calendar;
    }

    private static Codes codes(final Section given) {
        final Set<Integer> named = Stream.of("payments", "fees", "chargebacks").flatMap(name -> given.codes(name, List.of()).stream())
            .collect(Collectors.toSet());
        final Codes codes = new Codes(given.codes("payments", List.of(1, 5)), given.codes("fees", List.of(2)),
            given.codes("chargebacks", List.of(60, 61)), given.code("payout", "11"), given.code("reserve", "12"), named,
            given.has("payments"));
        given.require(Collections.disjoint(codes.payments(), codes.fees()), "fees", "has a code that is also in payments");
        given.require(
            Collections.disjoint(codes.chargebacks(), codes.fees()) && Collections.disjoint(codes.chargebacks(), codes.payments()),
            "chargebacks", "has a code that is also in payments or fees");
        return codes;
    }

    private static Map<String, Terms> terms(final Section plan) {
        final Map<String, Terms> terms = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        final Section all = plan.section("terms");
        for (final String name : all.names()) {
            all.require(terms.put(name, terms(name, all.section(name, "cycle", "minimum", "reserve", "refunds"))) == null, name,
                "differs from another name only in its letter case");
        }
        plan.require(!terms.isEmpty(), "terms", "needs at least one block, such as default { cycle = \"T+1\" }");
        return Collections.unmodifiableMap(terms);
    }

    private static Terms terms(final String name, final Section terms) {
        final Section reserve = terms.section("reserve", "percent", "days");
        final Section refunds = terms.section("refunds", "from-reserve", "advance");
        final long ppm = reserve.value("percent", "0", SettlementPlan::ppm, "must be 0 to 100, with at most 4 decimals");
        return new Terms(name, terms.value("cycle", null, Cycle::parse, Cycle.RULE), terms.number("minimum", "0", 0, Long.MAX_VALUE), ppm,
            (int) reserve.number("days", ppm > 0 ? null : "1", 1, MOST_RESERVE_DAYS),
            refunds.flag("from-reserve"),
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
}
