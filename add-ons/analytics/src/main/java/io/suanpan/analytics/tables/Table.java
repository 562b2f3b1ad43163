package io.suanpan.analytics.tables;

import io.suanpan.analytics.parquet.Column;
import io.suanpan.analytics.parquet.ColumnType;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stored tables. Their types are those that Spark reads too: ids are text, and no number has more than 38 digits. */
public enum Table {
    /** Each movement of posted money, once. */
    POSTINGS(Layout.BY_LEDGER_AND_DATE, "amount",
        Table.MOVEMENT + ", kind varchar, transfer_id varchar, leg bigint, reference_id varchar, key_number bigint, " + Table.ORDER
            + ", role varchar, fees bigint, step varchar, debit_unconfirmed_change bigint, credit_unconfirmed_change bigint"),
    /** Each payment that has posted money, with its fees. */
    PAYMENTS(Layout.BY_LEDGER_AND_DATE, "amount",
        Table.MOVEMENT + ", operation varchar, fees bigint, legs bigint, hold_id varchar, rule varchar, rule_version bigint, "
            + Table.ORDER),
    /** Each refund and reversal of posted money. */
    REFUNDS(Layout.BY_LEDGER_AND_DATE, "amount",
        Table.MOVEMENT + ", operation varchar, fees bigint, legs bigint, original_id varchar, " + Table.ORDER),
    /** Each change of a hold. */
    HOLD_CHANGES(Layout.BY_LEDGER_AND_DATE, "pending",
        Table.MOVEMENT + ", kind varchar, hold_id varchar, pending bigint, ends_hold boolean, timeout_s bigint, " + Table.ORDER
            + ", role varchar"),
    /** Each confirm and unconfirm. */
    CONFIRMATIONS(Layout.BY_LEDGER_AND_DATE, "unconfirmed_change",
        Table.MOVEMENT + ", kind varchar, unconfirmed_change bigint, unconfirmed bigint, key_number bigint"),
    /** Each declined payment. */
    DECLINES(Layout.BY_LEDGER_AND_DATE, "amount",
        Table.MOVEMENT + ", operation varchar, reason varchar, leg bigint, available bigint, reference_id varchar, " + Table.ORDER),
    /** An order after each command that has named and changed it. In a chain, {@code as_of_sequence} is the end of that. */
    ORDER_CHANGES(Layout.BY_LEDGER_AND_DATE, "amount", "sequence bigint, as_of_sequence bigint, time timestamptz, timestamp bigint, "
        + "scope varchar, number varchar, state varchar, reason varchar, attempt bigint, payment_id varchar, code bigint, payer bigint, "
        + "payee bigint, amount bigint, reserved bigint, captured bigint, fee bigint, net bigint, refunded bigint, fee_refunded bigint, "
        + "disputed bigint, charged_back bigint, payees bigint"),
    /** Each payee of the orders in {@link #ORDER_CHANGES}, with its own figures. */
    PAYEE_CHANGES(Layout.BY_LEDGER_AND_DATE, "amount", "sequence bigint, as_of_sequence bigint, payee bigint, rule varchar, "
        + "rule_version bigint, amount bigint, reserved bigint, captured bigint, fee bigint, refunded bigint, fee_refunded bigint, "
        + "disputed bigint, charged_back bigint, kept bigint"),
    /** Each account at the close of each book date. */
    CLOSING_BALANCES(Layout.BY_LEDGER_AND_DATE, "debits_posted", Table.BALANCES + ", unconfirmed bigint"),
    /** The ledger's own sums at each day-cut. */
    TRIAL_BALANCES(Layout.BY_LEDGER_AND_DATE, "debits_posted", "code bigint, debits_pending decimal(38,0), debits_posted decimal(38,0), "
        + "credits_pending decimal(38,0), credits_posted decimal(38,0)"),
    /** Each file of a book date. */
    TOTALS(Layout.BY_DATE, null,
        "ledger bigint, table_name varchar, file varchar, row_count bigint, total decimal(38,0), bytes bigint, sha256 varchar"),
    /** Each book date. Its file is written last, so it marks the date as complete. */
    BOOK_DATES(Layout.BY_DATE, null, "format bigint, closed boolean, opening_sequence bigint, closing_sequence bigint, "
        + "closing_time timestamptz, closing_timestamp bigint"),
    /** Each account as it is now. */
    ACCOUNTS(Layout.WHOLE, null, "ledger bigint, " + Table.BALANCES + ", name varchar, owner varchar, guard varchar, credit_limit bigint, "
        + "closed boolean, debit_frozen boolean, credit_frozen boolean, time timestamptz, timestamp bigint, " + Table.USER_DATA
        + ", needs_confirmation boolean, unconfirmed bigint, available bigint"),
    /** Names of ledgers and codes as they are now. */
    NAMES(Layout.WHOLE, null, "subject varchar, number bigint, name varchar");

    /** Columns with few different texts. */
    private static final Set<String> WORDS = Set.of("kind", "role", "step", "operation", "rule", "reason", "state", "guard");
    private static final String USER_DATA = "user_data_128 varchar, user_data_64 ubigint, user_data_32 bigint";
    private static final String ORDER = "scope varchar, order_number varchar";
    private static final String MOVEMENT = "sequence bigint, time timestamptz, timestamp bigint, payment_id varchar, reference varchar, "
        + "code bigint, debit_account_id bigint, credit_account_id bigint, amount bigint, " + USER_DATA;
    private static final String BALANCES = "account_id bigint, code bigint, version bigint, debits_pending bigint, debits_posted bigint, "
        + "credits_pending bigint, credits_posted bigint, balance bigint";

    /** Folders of a table. The values in their names are columns too. */
    enum Layout {
        BY_LEDGER_AND_DATE, BY_DATE, WHOLE
    }

    final Layout layout;
    /** Column whose sum is in {@link #TOTALS}; null = the table is not listed there. */
    final String summed;
    private final String stored;

    Table(final Layout layout, final String summed, final String stored) {
        this.layout = layout;
        this.summed = summed;
        this.stored = stored;
    }

    /** Name in SQL, and of its folder. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Names and types of the values that a writer gives for each row, in order. */
    private String written() {
        return layout == Layout.BY_LEDGER_AND_DATE ? "ledger bigint, " + stored : stored;
    }

    /** Names and types of the columns that a query sees. */
    List<String> columns() {
        return List.of((layout == Layout.WHOLE ? written() : "book_date date, " + written()).split(", "));
    }

    /** Columns of a file for {@code read_parquet}. Those that the file of an earlier release lacks are null. */
    String fileSchema() {
        return Stream.of(stored.split(", ")).map(column -> column.split(" ", 2))
            .map(column -> "'" + column[0] + "': {name: '" + column[0] + "', type: '" + column[1] + "', default_value: null}")
            .collect(Collectors.joining(", ", "map {", "}"));
    }

    /** Creates the columns of a file. */
    List<Column> newColumns() {
        return Stream.of(stored.split(", ")).map(column -> column.split(" ", 2)).map(column -> new Column(column[0], switch (column[1]) {
            case "bigint" -> ColumnType.NUMBER;
            case "ubigint" -> ColumnType.UNSIGNED;
            case "timestamptz" -> ColumnType.TIME;
            case "varchar" -> WORDS.contains(column[0]) ? ColumnType.WORD : ColumnType.TEXT;
            case "decimal(38,0)" -> ColumnType.SUM;
            case "boolean" -> ColumnType.FLAG;
            default -> throw new IllegalStateException(text() + ": no type " + column[1]);
        })).toList();
    }
}
