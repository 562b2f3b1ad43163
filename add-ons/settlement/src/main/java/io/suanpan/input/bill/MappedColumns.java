package io.suanpan.input.bill;

import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.CsvTable;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Columns of one file by their meaning in a {@link ColumnMap}, and the reader of their amounts. */
final class MappedColumns {
    private static final int[] NONE = {};
    private static final int HUNDREDTHS = 2;

    private final ColumnMap map;
    private final Map<String, int[]> places = new HashMap<>();
    private final int decimals;
    /** Signs that can stand at an amount of the currency. */
    private final List<String> symbols;

    MappedColumns(final ColumnMap map, final String currency, final CsvTable table, final String file) {
        this.map = map;
        map.columns.forEach((what, names) -> {
            final int[] found = names.stream().mapToInt(table::column).filter(column -> column >= 0).toArray();
            if (found.length == 0 && !map.optional.contains(what)) {
                throw new BadInputException(file, table.cells().line(), "must have a column " + String.join(" or ", names) + "; has "
                    + String.join(", ", table.header()));
            }
            places.put(what, found);
        });
        decimals = map.decimals >= 0 ? map.decimals : AmountForm.decimalsOf(currency);
        if (decimals < 0 && map.unit != ColumnMap.Unit.MINOR) {
            throw new BadInputException(file + ": " + currency + " has no minor unit; set decimals in the map");
        }
        symbols = currency.equals(AlipayBill.CURRENCY) ? List.of(currency, "¥", "￥", "元")
            : List.of(currency, Currency.getInstance(currency).getSymbol(Locale.US));
    }

    /** Digits of the minor unit. */
    int decimals() {
        return Math.max(0, decimals);
    }

    boolean has(final String what) {
        return all(what).length > 0;
    }

    int[] all(final String what) {
        return places.getOrDefault(what, NONE);
    }

    /** Of the columns with this meaning, the first that has a value in this row, or else the last. */
    int at(final Cells cells, final String what) {
        final int[] columns = all(what);
        int i = 0;
        while (i < columns.length - 1 && cells.text(columns[i]).isEmpty()) {
            i++;
        }
        return columns[i];
    }

    /** Text with this meaning; empty = there is no such column. */
    String text(final Cells cells, final String what) {
        return has(what) ? cells.text(at(cells, what)) : "";
    }

    /** As {@link #text}, for display. */
    String label(final Cells cells, final String what) {
        return has(what) ? cells.label(at(cells, what)) : "";
    }

    /** Amount with this meaning; 0 = there is none. */
    long amountOf(final Cells cells, final String what) {
        return has(what) ? orZero(cells, at(cells, what)) : 0;
    }

    /** Column of the row's amount. */
    int amountColumn(final Cells cells) {
        if (has(ColumnMap.AMOUNT)) {
            return at(cells, ColumnMap.AMOUNT);
        }
        final int debit = at(cells, ColumnMap.DEBIT);
        final int credit = at(cells, ColumnMap.CREDIT);
        final boolean debited = orZero(cells, debit) != 0;
        if (debited && orZero(cells, credit) != 0) {
            throw cells.bad(debit, "must be empty or 0 in a row that has a credit");
        }
        return debited || (cells.text(credit).isEmpty() && !cells.text(debit).isEmpty()) ? debit : credit;
    }

    /** Amount of a row in minor units. A debit is negative, also if the file has written it with a minus. */
    long amount(final Cells cells, final int column) {
        final long amount = minor(cells, column);
        if (has(ColumnMap.DEBIT) && column == at(cells, ColumnMap.DEBIT)) {
            return -Math.abs(amount);
        }
        return has(ColumnMap.SIDE) ? sided(cells, column, amount, ColumnMap.SIDE) : amount;
    }

    private long sided(final Cells cells, final int column, final long amount, final String side) {
        if (map.sides.of(cells, at(cells, side)) == ColumnMap.Direction.DEBIT) {
            return -Math.abs(amount);
        }
        if (amount < 0) {
            throw cells.bad(column, "must not be negative in a credit");
        }
        return amount;
    }

    /** A fee in minor units; positive = the channel keeps it. */
    long fee(final Cells cells, final int column) {
        final long fee = orZero(cells, column);
        if (fee != 0 && has(ColumnMap.FEE_SIDE)) {
            return -sided(cells, column, fee, ColumnMap.FEE_SIDE);
        }
        return map.feesNegative ? -fee : fee;
    }

    /** An amount as it is written, in minor units; 0 = the cell is empty. */
    long orZero(final Cells cells, final int column) {
        return cells.text(column).isEmpty() ? 0 : minor(cells, column);
    }

    private long minor(final Cells cells, final int column) {
        final String text = withSign(withoutSymbol(cells.text(column)));
        if (Cells.isDash(text)) {
            return 0;
        }
        try {
            return minor(text, map.form);
        } catch (final NumberFormatException e) {
            final boolean grouped = map.form == AmountForm.PLAIN && (fits(text, AmountForm.POINT) || fits(text, AmountForm.COMMA));
            throw cells.bad(column, e.getMessage() + (grouped ? ", or the map must say decimal-mark = point or comma" : ""));
        }
    }

    private long minor(final String text, final AmountForm form) {
        return switch (map.unit) {
            case MAJOR -> form.parse(text, decimals);
            case MINOR -> form.parse(text, 0);
            case HUNDREDTHS -> AmountForm.POINT.parse(AmountForm.text(form.parse(text, 0), HUNDREDTHS), decimals);
        };
    }

    private boolean fits(final String text, final AmountForm form) {
        try {
            minor(text, form);
            return true;
        } catch (final NumberFormatException e) {
            return false;
        }
    }

    private String withSign(final String text) {
        for (final Map.Entry<String, ColumnMap.Direction> sign : map.signs.meanings().entrySet()) {
            final int length = sign.getKey().length();
            if (text.startsWith(sign.getKey()) || text.endsWith(sign.getKey())) {
                return (sign.getValue() == ColumnMap.Direction.DEBIT ? "-" : "+")
                    + (text.startsWith(sign.getKey()) ? text.substring(length) : text.substring(0, text.length() - length)).strip();
            }
        }
        return text;
    }

    /** The symbol can stand before or behind the digits, and on either side of the sign. */
    private String withoutSymbol(final String text) {
        for (final String symbol : symbols) {
            final int at = text.indexOf(symbol);
            if (at >= 0) {
                final String before = Cells.clean(text.substring(0, at));
                final String behind = Cells.clean(text.substring(at + symbol.length()));
                return before.chars().anyMatch(Character::isDigit) && behind.chars().anyMatch(Character::isDigit) ? text : before + behind;
            }
        }
        return text;
    }
}
