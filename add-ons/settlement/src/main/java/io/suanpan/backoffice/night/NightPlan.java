package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.KeyField;
import io.suanpan.backoffice.reconcile.OrderNumber;
import io.suanpan.backoffice.reconcile.ReconcileSettings;
import io.suanpan.backoffice.settle.plan.Section;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.input.bill.Bill;
import io.suanpan.input.bill.BillChoice;
import io.suanpan.input.bill.BillFormat;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.StatementFormat;
import io.suanpan.input.file.BadInputException;
import java.nio.file.Path;
import java.time.LocalDate;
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

/**
 * End-of-day plan, from a file in HOCON. Every setting is in docs/reference/night.md. Immutable.
 *
 * @param answers directory with the banks' answers; null = there is none
 */
public record NightPlan(Path file, LocalDate firstDate, Path directory, List<Channel> channels, List<SettlementPlan> plans, Path answers,
    boolean searchesUnlisted, List<Bank> banks) {
    private static final int MOST_DAYS = 31;

    /**
     * Reads a plan, with the settlement plans and maps that it names. Its paths are relative to the file.
     *
     * @throws BadInputException if one of them is not valid
     */
    public static NightPlan read(final Path file) {
        final Section plan = Section.read(file, "first-date", "directory", "channels", "settlement", "banks");
        final LocalDate firstDate = plan.value("first-date", null, NightPlan::date, SettlementPlan.DATE);
        final Section allChannels = plan.section("channels");
        final List<Channel> channels = allChannels.names().stream().map(name -> channel(allChannels, name, firstDate)).toList();
        final Section settlement = plan.section("settlement", "plans", "answers", "unlisted");
        final List<SettlementPlan> plans = settlement.paths("plans").stream().map(SettlementPlan::read).toList();
        settlement.require(!plans.isEmpty() || !plan.has("settlement"), "plans", "needs at least one file, such as [plan.conf]");
        settlement.require(plans.stream().map(SettlementPlan::controlAccount).distinct().count() == plans.size(), "plans",
            "has two plans with the same control-account");
        for (final SettlementPlan each : plans) {
            settlement.require(
                !each.paysWithoutBills() || channels.stream().noneMatch(channel -> channel.money().ledger() == each.ledger()),
                "plans", each.file() + " has missing-bill = pay, but a channel has bills of its currency. Remove that setting");
        }
        final Section allBanks = plan.section("banks");
        final List<Bank> banks = allBanks.names().stream().map(ledger -> bank(allBanks, ledger, plans, channels)).toList();
        plan.require(!channels.isEmpty() || !plans.isEmpty() || !banks.isEmpty(), "channels",
            "is missing, and so are settlement and banks");
        return new NightPlan(file, firstDate, plan.path("directory", "nights"), channels, plans, settlement.pathOrNone("answers"),
            !settlement.is("unlisted", "report", "ignore"), banks);
    }

    /** Reads a book date; null = the text is none. */
    public static LocalDate date(final String text) {
        final LocalDate date = SettlementPlan.date(text);
        return date != null && date.isAfter(LocalDate.EPOCH) ? date : null;
    }

    /** Settlement plans of a currency. */
    List<SettlementPlan> plans(final int ledger) {
        return plans.stream().filter(each -> each.ledger() == ledger).toList();
    }

    /** Currencies of the channels and the settlement plans. */
    List<Integer> ledgers() {
        return Stream.concat(channels.stream().map(each -> each.money().ledger()), plans.stream().map(SettlementPlan::ledger)).distinct()
            .toList();
    }

    private static Channel channel(final Section all, final String name, final LocalDate firstDate) {
        all.require(name.matches("[a-z0-9][a-z0-9_-]{0,39}"), name, "must be a name of at most 40 lowercase letters, digits, - and _");
        final Section given = all.section(name, "account", "ledger", "bill", "format", "map", "amount", "bill-date", "stop-above",
            "carry-up-to", "carry-days", "suspense", "first-date", "codes", "correction-code", "key", "number", "by", "add-legs", "book",
            "chargeback-codes", "fee-codes", "remittance-codes", "ignore", "clusters");
        given.require(!given.has("carry-up-to"), "carry-up-to", "is gone: a carried row delays only its own money. Remove the setting");
        final Section clusters = given.section("clusters", "shops", "own");
        final long account = given.account("account");
        final Money money = given.value("ledger", null, Money::parse, Money.RULE);
        final BillChoice format = new BillChoice(choice(given, "format", null, BillFormat.values()), given.pathOrNone("map"),
            choice(given, "amount", "settled", Bill.AmountChoice.values()));
        try {
            format.bill(money.currency());
        } catch (final BadInputException e) {
            given.require(false, "format", e.getMessage().replaceAll("(^| )--(?=[a-z])", "$1"));
        }
        final SortedSet<Integer> codes = given.codes("codes", List.of());
        final int correctionCode = given.code("correction-code", "70");
        given.require(!codes.contains(correctionCode), "codes", "has the code of corrections");
        final long suspense = given.accountOrNone("suspense");
        given.require(suspense != account, "suspense", "must differ from the channel's account");
        final LocalDate first = given.value("first-date", firstDate.toString(), NightPlan::date, SettlementPlan.DATE);
        given.require(!first.isBefore(firstDate), "first-date", "must not be before the first-date of the plan");
        final long stopAbove = given.number("stop-above", "0", 0, Long.MAX_VALUE);
        return new Channel(name, first, account, money, given.oneOrMore("bill", text -> DatedPath.parse(all.file(), text), DatedPath.RULE),
            format, !given.is("bill-date", "same", "any"), codes, correctionCode, keys(given), suspense,
            (int) given.number("carry-days", "1", 0, MOST_DAYS), stopAbove, rules(given, account),
            given.list("ignore", List.of(), word -> ChannelExceptions.KINDS.contains(word) ? word : null,
                "must be some of " + ChannelExceptions.KINDS),
            given.has("clusters") ? clusters.path("shops", null) : null, given.has("clusters") ? clusters.code("own", null) : 1);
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
            given.codes(name, usual)
                .forEach(code -> given.require(kinds.put(code, kind) == null, name, "has a code of another kind"));
            if (kind.isSummed() && book.has(kind.text() + 's')) {
                accounts.put(kind, book.account(kind.text() + 's'));
                book.require(accounts.get(kind) != account, kind.text() + 's', "must differ from the channel's account");
                given.require(kinds.containsValue(kind), name, "needs the code that is booked");
            }
        }
        return new BillRules(
            book.has("from") || !accounts.isEmpty() ? book.value("from", null, NightPlan::date, SettlementPlan.DATE) : LocalDate.MAX,
            accounts, kinds);
    }

    private static ReconcileSettings.Keys keys(final Section given) {
        final KeyField field = choice(given, "key", "user_data_128",
            new KeyField[] {KeyField.USER_DATA_128, KeyField.USER_DATA_64, KeyField.TRANSFER_ID});
        final OrderNumber form = choice(given, "number", field == KeyField.USER_DATA_64 ? "decimal" : "hash", OrderNumber.values());
        given.require(form != OrderNumber.HASH || field != KeyField.USER_DATA_64, "number", "user_data_64 has no room for a hash");
        return new ReconcileSettings.Keys(field, form, given.is("by", "merchant", "channel"), given.flag("add-legs"), null);
    }

    private static Bank bank(final Section all, final String ledger, final List<SettlementPlan> plans, final List<Channel> channels) {
        all.require(Money.parse(ledger) != null, ledger, Money.RULE);
        final Section given = all.section(ledger, "statements", "map", "accounts", "code", "customer-codes", "receivable-codes",
            "transit-days", "book");
        final Bank bank = new Bank(Money.parse(ledger),
            given.list("statements", List.of(), text -> DatedPath.parse(all.file(), text), DatedPath.RULE),
            StatementFormat.of(given.pathOrNone("map")),
            given.list("accounts", List.of(), text -> text.replace(" ", ""), "must be the bank's numbers of accounts"),
            given.code("code", "1002"), given.codes("customer-codes", List.of(2001, 2002, 2003, 2004, 2005)),
            given.codes("receivable-codes", List.of(1001)), (int) given.number("transit-days", "7", 0, MOST_DAYS),
            given.has("book") ? bankRules(given, Money.parse(ledger), plans, channels) : null);
        given.require(!bank.statements().isEmpty(), "statements", "needs at least one file, such as [\"bank/camt-{date}.xml\"]");
        given.require(!bank.customerCodes().isEmpty() && !bank.customerCodes().contains(bank.code()), "customer-codes",
            "needs at least one code, and not that of the bank's mirror");
        given.require(Collections.disjoint(bank.receivableCodes(), bank.customerCodes()) && !bank.receivableCodes().contains(bank.code()),
            "receivable-codes", "has a code of the customers or of the bank's mirror");
        return bank;
    }

    private static BankRules bankRules(final Section bank, final Money money, final List<SettlementPlan> plans,
        final List<Channel> channels) {
        final Section book = bank.section("book", "from", "charges", "interest", "remittances", "mirror", "code");
        final List<Long> mirrors = plans.stream().filter(each -> each.ledger() == money.ledger()).map(SettlementPlan::bankAccount)
            .distinct()
            .toList();
        final Map<String, Channel> remitting = channels.stream().filter(each -> each.money().equals(money)
            && each.rules().kinds().containsValue(Kind.REMITTANCE) && !each.rules().accounts().containsKey(Kind.REMITTANCE))
            .collect(Collectors.toMap(Channel::name, each -> each));
        final BankRules rules = new BankRules(book.value("from", null, NightPlan::date, SettlementPlan.DATE), book.accountOrNone("charges"),
            book.accountOrNone("interest"),
            book.list("remittances", List.<String>of(), name -> remitting.containsKey(name) ? name : null,
                "must be channels of this currency, with remittance-codes and without book.remittances").stream().map(remitting::get)
                .toList(),
            book.number("mirror", mirrors.size() == 1 ? mirrors.get(0).toString() : null, 1, Long.MAX_VALUE), book.code("code", "21"));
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
}
