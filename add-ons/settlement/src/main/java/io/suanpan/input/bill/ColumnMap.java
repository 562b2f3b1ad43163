package io.suanpan.input.bill;

import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.MapSettings;
import io.suanpan.input.file.TableForm;
import io.suanpan.input.file.Words;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Mapping of a CSV file's columns, in HOCON. Read-only; every setting is in docs/reference/bills.md. */
public final class ColumnMap {
    static final String MERCHANT_NO = "merchant-no";
    static final String REFUND_NO = "refund-no";
    static final String CHANNEL_NO = "channel-no";
    static final String AMOUNT = "amount";
    static final String DEBIT = "debit";
    static final String CREDIT = "credit";
    static final String SIDE = "side";
    static final String KIND = "kind";
    static final String STATUS = "status";
    static final String TIME = "time";
    static final String CURRENCY = "currency";
    static final String FEE = "fee";
    static final String FEE_SIDE = "fee-side";
    static final String FEE_CURRENCY = "fee-currency";
    static final String NET = "net";
    static final String NET_DEBIT = "net-debit";
    static final String NET_CREDIT = "net-credit";
    static final String DISPUTE_NO = "dispute-no";
    static final String DISPUTED_NO = "disputed-no";
    static final String SCOPE = "scope";
    static final String BALANCE = "balance";
    static final String REFERENCE = "reference";
    static final String CODE = "code";

    private static final int MOST_DECIMALS = 8;
    private static final List<String> COLUMNS = List.of(MERCHANT_NO, REFUND_NO, CHANNEL_NO, AMOUNT, DEBIT, CREDIT, SIDE, KIND, STATUS, TIME,
        CURRENCY, FEE, FEE_SIDE, FEE_CURRENCY, NET, NET_DEBIT, NET_CREDIT, DISPUTE_NO, DISPUTED_NO, SCOPE, BALANCE, REFERENCE, CODE);
    /** Meanings that can have several columns, and those that can be optional. */
    private static final List<String> LISTS = List.of(MERCHANT_NO, REFUND_NO, CHANNEL_NO, TIME, FEE, REFERENCE);
    private static final List<String> OPTIONAL = List.of(REFUND_NO, CHANNEL_NO, TIME, FEE, FEE_CURRENCY, NET, NET_DEBIT, NET_CREDIT,
        DISPUTE_NO, DISPUTED_NO);

    /** Names of the mapped columns in the file, by their meaning. */
    final Map<String, List<String>> columns = new LinkedHashMap<>();
    final List<String> optional;
    final Words<RowKind> kinds;
    final Words<Status> statuses;
    final Words<Direction> sides;
    final Words<Footer> footers;
    final TableForm table;
    /** Letters before or behind an amount that stand for its sign. */
    final Words<Direction> signs;
    final Shops shops;
    final boolean hasUniqueNumbers;
    /** Words by which the text of a statement's line says that it is a charge of the bank. */
    final List<String> charges;
    /** Values of the column with the bank's own code that mean interest. */
    final List<String> interest;
    final boolean isNewestFirst;
    final Unit unit;
    /** Digits of the ledger's minor unit; -1 = those of the currency. */
    final int decimals;
    final AmountForm form;
    final boolean refundsNegative;
    final boolean feesNegative;
    final boolean ignoresCurrencies;
    final String otherSigns;

    /** Meanings of the column of kinds. */
    enum RowKind {
        PAYMENT, REFUND, FAILED_REFUND, CHARGEBACK, FEE, REMITTANCE, OTHER, IGNORE
    }

    /** Meanings of a column of sides. A credit is money that we receive. */
    enum Direction {
        CREDIT, DEBIT
    }

    /** Meanings of a record that is no row. */
    enum Footer {
        TOTAL, COUNT, IGNORE
    }

    /** Units of the amounts in a file. */
    enum Unit {
        MAJOR, MINOR, HUNDREDTHS
    }

    /** Reads a map that must have some columns. */
    ColumnMap(final MapSettings settings, final String... needed) {
        table = TableForm.of(settings, "columns", "optional", "unit", "decimals", "refunds", "fees", "sides", "signs", "kinds", "statuses",
            "footers", "other-currencies", "other-signs", "order", "scope", "scopes", "unique-numbers", "charges", "interest");
        settings.require(settings.has("columns"), "columns is missing");
        settings.allow("columns", COLUMNS);
        for (final String what : COLUMNS) {
            final List<String> names = settings.texts("columns." + what);
            settings.require(names.size() <= 1 || LISTS.contains(what), "columns." + what + " must be one name");
            if (!names.isEmpty()) {
                columns.put(what, names);
            }
        }
        optional = settings.texts("optional");
        kinds = settings.words("kinds", RowKind.class);
        statuses = settings.words("statuses", Status.class);
        sides = settings.words("sides", Direction.class);
        footers = settings.words("footers", Footer.class);
        signs = settings.words("signs", Direction.class);
        shops = Shops.of(settings);
        hasUniqueNumbers = settings.flag("unique-numbers");
        charges = settings.has("charges") ? settings.texts("charges") : List.of("手续费", "服务费", "bank charge", "bank fee");
        interest = settings.has("interest") ? settings.texts("interest") : List.of("interest", "利息", "结息");
        isNewestFirst = settings.choice("order", "oldest-first", "newest-first").equals("newest-first");
        unit = Unit.valueOf(settings.choice("unit", "major", "minor", "hundredths").toUpperCase(Locale.ROOT));
        decimals = settings.number("decimals", -1);
        form = table.amounts();
        refundsNegative = settings.choice("refunds", "positive", "negative").equals("negative") || has(DEBIT) || has(SIDE);
        feesNegative = settings.choice("fees", "positive", "negative").equals("negative");
        ignoresCurrencies = settings.choice("other-currencies", "refuse", "ignore").equals("ignore");
        otherSigns = settings.choice("other-signs", "refuse", "ignore", "other");
        Stream.of(needed).forEach(what -> settings.require(has(what), "columns." + what + " is missing"));
        check(settings);
    }

    /** Reads the ready map of a format, with the changes in a file; null = none. */
    static ColumnMap read(final Path file, final BillFormat format) {
        return MapSettings.read(file, BillFormat.ready(format.text()), settings -> new ColumnMap(settings, MERCHANT_NO));
    }

    private void check(final MapSettings settings) {
        settings.require(has(AMOUNT) || has(DEBIT) || has(CREDIT), "columns.amount is missing");
        settings.require(has(AMOUNT) != has(DEBIT) && has(DEBIT) == has(CREDIT) && !(has(DEBIT) && has(SIDE)),
            "columns must have either amount, or debit and credit; side belongs to amount");
        settings.require(has(KIND) == settings.has("kinds"), "columns.kind and kinds must be set together");
        settings.require(has(STATUS) == settings.has("statuses"), "columns.status and statuses must be set together");
        settings.require((has(SIDE) || has(FEE_SIDE)) == settings.has("sides"), "columns.side and sides must be set together");
        settings.require(!statuses.meanings().containsValue(Status.UNDONE), "statuses: must be success, failed or pending");
        settings.require(OPTIONAL.containsAll(optional), "optional can name only " + String.join(", ", OPTIONAL));
        settings.require(unit != Unit.MINOR || !settings.has("decimals"), "decimals is allowed only with unit = major");
        settings.require(!settings.has("decimals") || (decimals >= 0 && decimals <= MOST_DECIMALS),
            "decimals must be 0 to " + MOST_DECIMALS);
    }

    boolean has(final String what) {
        return columns.containsKey(what);
    }

    /** Names that the header must have. */
    List<String> required() {
        return columns.entrySet().stream().filter(column -> column.getValue().size() == 1 && !optional.contains(column.getKey()))
            .map(column -> column.getValue().get(0)).distinct().toList();
    }
}
