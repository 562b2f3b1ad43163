package io.suanpan.backoffice.night;

import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.input.InputFile;
import io.suanpan.backoffice.reconcile.KeyField;
import io.suanpan.backoffice.reconcile.OrderNumber;
import io.suanpan.backoffice.reconcile.ReconcileSettings;
import io.suanpan.backoffice.reconcile.bill.Bill;
import io.suanpan.backoffice.reconcile.bill.BillChoice;
import io.suanpan.backoffice.reconcile.bill.BillFormat;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.reconcile.bill.StatementFormat;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.plan.Section;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** End-of-day plan, from a file in HOCON. Every setting is in docs/reference/night.md. Immutable. */
public final class NightPlan {
    private static final int MOST_CODE = 0xFFFF;
    private static final int MOST_DAYS = 31;
    private static final String DATE = "must be a date such as 2026-11-24";
    private static final String CODES = "must be codes from 1 to " + MOST_CODE;
    private static final String PATH = "must be the name of a file or directory";

    private final Path file;
    private final LocalDate firstDate;
    private final Path directory;
    private final List<Channel> channels = new ArrayList<>();
    private final List<Plan> plans;
    /** Null = there is none. */
    private final Path answers;
    private final boolean searchesUnlisted;
    private final List<Bank> banks = new ArrayList<>();

    private NightPlan(final Path file, final Section plan) {
        this.file = file;
        firstDate = plan.value("first-date", null, NightPlan::date, DATE);
        directory = plan.value("directory", "nights", this::path, PATH);
        final Section allChannels = plan.section("channels");
        allChannels.names().forEach(name -> channels.add(channel(allChannels, name)));
        final Section settlement = plan.section("settlement", "plans", "answers", "unlisted");
        plans = settlement.list("plans", List.of(), this::path, PATH).stream().map(Plan::read).toList();
        settlement.require(!plans.isEmpty() || !plan.has("settlement"), "plans", "needs at least one file, such as [plan.conf]");
        settlement.require(plans.stream().map(Plan::controlAccount).distinct().count() == plans.size(), "plans",
            "has two plans with the same control-account");
        answers = settlement.has("answers") ? settlement.value("answers", null, this::path, PATH) : null;
        for (final Plan each : plans) {
            settlement.require(
                !each.paysWithoutBills() || channels.stream().noneMatch(channel -> channel.money().ledger() == each.ledger()),
                "plans", each.file() + " has missing-bill = pay, but a channel has bills of its currency. Remove that setting");
        }
        searchesUnlisted = settlement.value("unlisted", "report", Map.of("report", true, "ignore", false)::get, "must be report or ignore");
        final Section allBanks = plan.section("banks");
        allBanks.names().forEach(ledger -> banks.add(bank(allBanks, ledger)));
        plan.require(!channels.isEmpty() || !plans.isEmpty() || !banks.isEmpty(), "channels",
            "is missing, and so are settlement and banks");
    }

    /**
     * Reads a plan, with the settlement plans and maps that it names. Its paths are relative to the file.
     *
     * @throws BadInputException if one of them is not valid
     */
    public static NightPlan read(final Path file) {
        return new NightPlan(file,
            new Section(file.toString(), "", InputFile.settings(file).root(), "first-date", "directory", "channels", "settlement",
                "banks"));
    }

    /** Reads a book date; null = the text is none. */
    public static LocalDate date(final String text) {
        final LocalDate date = Plan.date(text);
        return date != null && date.isAfter(LocalDate.EPOCH) ? date : null;
    }

    Path file() {
        return file;
    }

    /** Settlement plans of a currency. */
    List<Plan> plans(final int ledger) {
        return plans.stream().filter(each -> each.ledger() == ledger).toList();
    }

    /** Currencies of the channels and the settlement plans. */
    List<Integer> ledgers() {
        return Stream.concat(channels.stream().map(each -> each.money().ledger()), plans.stream().map(Plan::ledger)).distinct().toList();
    }

    LocalDate firstDate() {
        return firstDate;
    }

    Path directory() {
        return directory;
    }

    List<Channel> channels() {
        return List.copyOf(channels);
    }

    List<Plan> plans() {
        return plans;
    }

    Path answers() {
        return answers;
    }

    boolean searchesUnlisted() {
        return searchesUnlisted;
    }

    List<Bank> banks() {
        return List.copyOf(banks);
    }

    private Channel channel(final Section all, final String name) {
        all.require(name.matches("[a-z0-9][a-z0-9_-]{0,39}"), name, "must be a name of at most 40 lowercase letters, digits, - and _");
        final Section given = all.section(name, "account", "ledger", "bill", "format", "map", "amount", "bill-date", "stop-above",
            "carry-up-to",
            "carry-days", "suspense", "first-date", "codes", "correction-code", "key", "number", "by", "add-legs", "book",
            "chargeback-codes", "fee-codes", "remittance-codes", "ignore", "clusters");
        given.require(!given.has("carry-up-to"), "carry-up-to", "is gone: a carried row delays only its own money. Remove the setting");
        final Section clusters = given.section("clusters", "shops", "own");
        final long account = given.number("account", null, 1, Long.MAX_VALUE);
        final Money money = given.value("ledger", null, Money::parse, Money.RULE);
        final BillChoice format = new BillChoice(choice(given, "format", null, BillFormat.values()),
            given.has("map") ? given.value("map", null, this::path, PATH) : null,
            choice(given, "amount", "settled", Bill.AmountChoice.values()));
        try {
            format.bill(money.currency());
        } catch (final BadInputException e) {
            given.require(false, "format", e.getMessage().replaceAll("(^| )--(?=[a-z])", "$1"));
        }
        final SortedSet<Integer> codes = given.list("codes", List.of(), Plan::code, CODES);
        final int correctionCode = (int) given.number("correction-code", "70", 1, MOST_CODE);
        given.require(!codes.contains(correctionCode), "codes", "has the code of corrections");
        final long suspense = given.has("suspense") ? given.number("suspense", null, 1, Long.MAX_VALUE) : 0;
        given.require(suspense != account, "suspense", "must differ from the channel's account");
        final LocalDate first = given.value("first-date", firstDate.toString(), NightPlan::date, DATE);
        given.require(!first.isBefore(firstDate), "first-date", "must not be before the first-date of the plan");
        final long stopAbove = given.number("stop-above", "0", 0, Long.MAX_VALUE);
        return new Channel(name, first, account, money, given.oneOrMore("bill", text -> DatedPath.parse(file, text), DatedPath.RULE),
            format,
            given.value("bill-date", "same", Map.of("same", true, "any", false)::get, "must be same or any"),
            codes, correctionCode, keys(given), suspense, (int) given.number("carry-days", "1", 0, MOST_DAYS), stopAbove,
            rules(given, account),
            given.list("ignore", List.of(), word -> ChannelExceptions.KINDS.contains(word) ? word : null,
                "must be some of " + ChannelExceptions.KINDS),
            given.has("clusters") ? clusters.value("shops", null, this::path, PATH) : null,
            given.has("clusters") ? (int) clusters.number("own", null, 1, MOST_CODE) : 1);
    }

    private static BillRules rules(final Section given, final long account) {
        final Section book = given.section("book", "from", "fees", "remittances", "disputes", "failed-refunds", "refunds", "captures");
        Stream.of("disputes", "failed-refunds", "refunds", "captures").forEach(name -> book.require(!book.has(name), name,
            "is gone: the run always books the channel's facts on their orders. Remove the setting"));
        final Map<Kind, Long> accounts = new EnumMap<>(Kind.class);
        final SortedMap<Integer, Kind> kinds = new TreeMap<>();
        for (final Kind kind : List.of(Kind.CHARGEBACK, Kind.FEE, Kind.REMITTANCE)) {
            final String name = kind.text() + "-codes";
            final List<Integer> usual = ReconcileSettings.USUAL_KINDS.keySet().stream()
                .filter(code -> ReconcileSettings.USUAL_KINDS.get(code) == kind).toList();
            given.list(name, usual, Plan::code, CODES)
                .forEach(code -> given.require(kinds.put(code, kind) == null, name, "has a code of another kind"));
            if (kind.isSummed() && book.has(kind.text() + 's')) {
                accounts.put(kind, book.number(kind.text() + 's', null, 1, Long.MAX_VALUE));
                book.require(accounts.get(kind) != account, kind.text() + 's', "must differ from the channel's account");
                given.require(kinds.containsValue(kind), name, "needs the code that is booked");
            }
        }
        return new BillRules(book.has("from") || !accounts.isEmpty() ? book.value("from", null, NightPlan::date, DATE) : LocalDate.MAX,
            accounts, kinds);
    }

    private static ReconcileSettings.Keys keys(final Section given) {
        final KeyField field = choice(given, "key", "user_data_128",
            new KeyField[] {KeyField.USER_DATA_128, KeyField.USER_DATA_64, KeyField.TRANSFER_ID});
        final OrderNumber form = choice(given, "number", field == KeyField.USER_DATA_64 ? "decimal" : "hash", OrderNumber.values());
        given.require(form != OrderNumber.HASH || field != KeyField.USER_DATA_64, "number", "user_data_64 has no room for a hash");
        return new ReconcileSettings.Keys(field, form,
            given.value("by", "merchant", Map.of("merchant", false, "channel", true)::get, "must be merchant or channel"),
            given.value("add-legs", "false", Map.of("true", true, "false", false)::get, "must be true or false"), null);
    }

    private Bank bank(final Section all, final String ledger) {
        all.require(Money.parse(ledger) != null, ledger, Money.RULE);
        final Section given = all.section(ledger, "statements", "map", "accounts", "code", "customer-codes", "receivable-codes",
            "transit-days", "book");
        final Bank bank = new Bank(Money.parse(ledger),
            given.list("statements", List.of(), text -> DatedPath.parse(file, text), DatedPath.RULE),
            StatementFormat.of(given.has("map") ? given.value("map", null, this::path, PATH) : null),
            given.list("accounts", List.of(), text -> text.replace(" ", ""), "must be the bank's numbers of accounts"),
            (int) given.number("code", "1002", 1, MOST_CODE),
            given.list("customer-codes", List.of(2001, 2002, 2003, 2004, 2005), Plan::code, CODES),
            given.list("receivable-codes", List.of(1001), Plan::code, CODES), (int) given.number("transit-days", "7", 0, MOST_DAYS),
            given.has("book") ? bankRules(given.section("book", "from", "charges", "interest", "remittances", "mirror", "code"), ledger)
                : null);
        given.require(!bank.statements().isEmpty(), "statements", "needs at least one file, such as [\"bank/camt-{date}.xml\"]");
        given.require(!bank.customerCodes().isEmpty() && !bank.customerCodes().contains(bank.code()), "customer-codes",
            "needs at least one code, and not that of the bank's mirror");
        given.require(Collections.disjoint(bank.receivableCodes(), bank.customerCodes()) && !bank.receivableCodes().contains(bank.code()),
            "receivable-codes", "has a code of the customers or of the bank's mirror");
        return bank;
    }

    private BankRules bankRules(final Section book, final String ledger) {
        final List<Long> mirrors = plans.stream().filter(each -> each.ledger() == Money.parse(ledger).ledger()).map(Plan::bankAccount)
            .distinct().toList();
        final Map<String, Channel> remitting = channels.stream().filter(each -> each.money().equals(Money.parse(ledger))
            && each.rules().kinds().containsValue(Kind.REMITTANCE) && !each.rules().accounts().containsKey(Kind.REMITTANCE))
            .collect(Collectors.toMap(Channel::name, each -> each));
        final BankRules rules = new BankRules(book.value("from", null, NightPlan::date, DATE),
            book.has("charges") ? book.number("charges", null, 1, Long.MAX_VALUE) : 0,
            book.has("interest") ? book.number("interest", null, 1, Long.MAX_VALUE) : 0,
            book.list("remittances", List.<String>of(), name -> remitting.containsKey(name) ? name : null,
                "must be channels of this currency, with remittance-codes and without book.remittances").stream().map(remitting::get)
                .toList(),
            book.number("mirror", mirrors.size() == 1 ? mirrors.get(0).toString() : null, 1, Long.MAX_VALUE),
            (int) book.number("code", "21", 1, MOST_CODE));
        book.require(Stream.of("charges", "interest", "remittances").anyMatch(book::has), "charges",
            "is missing, and so are interest and remittances");
        book.require(rules.charges() != rules.mirror(), "charges", "must differ from the bank's mirror");
        book.require(rules.interest() != rules.mirror(), "interest", "must differ from the bank's mirror");
        return rules;
    }

    private static <T extends Enum<T>> T choice(final Section given, final String name, final String otherwise, final T[] choices) {
        return given.value(name, otherwise,
            text -> Stream.of(choices).filter(each -> each.name().equalsIgnoreCase(text)).findFirst().orElse(null),
            Stream.of(choices).map(each -> each.name().toLowerCase(Locale.ROOT)).collect(Collectors.joining(", ", "must be one of ", "")));
    }

    private Path path(final String name) {
        return Plan.beside(file, name);
    }
}
