package io.suanpan.input.opening;

import io.suanpan.client.Command;
import io.suanpan.client.OpeningBalance;
import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.CsvTable;
import io.suanpan.input.file.TotalRows;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;

/** Columns of a file with opening balances: makes a wallet of each row. One thread. */
final class WalletColumns {
    static final List<String> REQUIRED = List.of("account_id", "balance");

    /** Digits of a number that a spreadsheet keeps. */
    private static final int KEPT_DIGITS = 15;
    /** Zeros behind those, in all ids together, that are hardly chance. */
    private static final int SUSPECT_ZEROS = 3;
    private static final int MOST_CODE = 0xFFFF;
    private static final Pattern FROZEN = Pattern.compile("froz|freez|冻结");
    private static final Pattern ROUNDED = Pattern.compile("\\d+([.,]\\d+)?[Ee]\\+?\\d+|\\d{16,}[.,]0+");
    private static final Pattern WHOLE = Pattern.compile("\\d{1,15}\\.0");
    private static final Pattern DIGITS = Pattern.compile("\\d{1,39}");
    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern BETWEEN_FLAGS = Pattern.compile("[\\s,;|]+");

    private final WalletFile form;
    private final CsvTable table;
    private final List<String> ignored;
    private final int accountId;
    private final int balance;
    private final int frozen;
    private final int frozenAccountId;
    private final int code;
    private final int ledger;
    private final int currency;
    private final int creditLimit;
    private final int flags;
    private final int owner;
    private final int name;
    private final int userData128;
    private final int userData64;
    private final int userData32;
    private long lateZeros;
    private boolean hasLateDigits;

    WalletColumns(final WalletFile form, final CsvTable table, final String file) {
        this.form = form;
        this.table = table;
        ignored = new ArrayList<>(table.header());
        accountId = take("account_id");
        balance = take("balance");
        frozen = take("frozen");
        frozenAccountId = take("frozen_account_id");
        code = take("code");
        ledger = take("ledger");
        currency = take("currency");
        creditLimit = take("credit_limit");
        flags = take("flags");
        owner = take("owner");
        name = take("name");
        userData128 = take("user_data_128");
        userData64 = take("user_data_64");
        userData32 = take("user_data_32");
        ignored.removeIf(String::isEmpty);
        for (final String column : ignored) {
            if (FROZEN.matcher(Cells.fold(column)).find()) {
                throw new BadInputException(file, table.cells().line(), "the column " + BadInputException.quote(column)
                    + " would be ignored, and frozen money lost; rename it to frozen if it has amounts, or delete it");
            }
        }
    }

    TotalRows totals() {
        return new TotalRows(table, new int[] {accountId}, this::amount, form.decimals() == null ? 0 : form.decimals(), balance, frozen);
    }

    /** Returns true if a cut in the last cell of a row would change the total, or nothing that is imported. */
    boolean totalShowsCut() {
        final int last = table.header().size() - 1;
        return last == balance || last == frozen || ignored.contains(table.header().get(last));
    }

    List<String> ignored() {
        return ignored;
    }

    /** Returns true if the ids so far look as if a spreadsheet had turned their last digits into zeros. */
    boolean seemRounded() {
        return !hasLateDigits && lateZeros >= SUSPECT_ZEROS;
    }

    /** Throws {@link BadInputException} or {@link IllegalArgumentException} for the first fault of the row. */
    OpeningBalance wallet(final Cells cells) {
        final OpeningBalance wallet = new OpeningBalance(cells.line(), id(cells, accountId),
            has(cells, code) ? (int) whole(cells, code, MOST_CODE) : form.code(), amount(cells, balance));
        requireLedger(cells);
        if (has(cells, frozen)) {
            wallet.frozen(amount(cells, frozen));
        }
        if (has(cells, frozenAccountId)) {
            wallet.frozenAccountId(id(cells, frozenAccountId));
        }
        if (has(cells, creditLimit)) {
            wallet.creditLimit(amount(cells, creditLimit));
        }
        if (has(cells, flags)) {
            readFlags(cells, wallet);
        }
        if (has(cells, owner)) {
            wallet.owner(cells.number(owner));
        }
        if (has(cells, name)) {
            wallet.name(cells.text(name));
        }
        readUserData(cells, wallet);
        return wallet;
    }

    private int take(final String column) {
        final int index = table.column(column);
        if (index >= 0) {
            ignored.set(index, "");
        }
        return index;
    }

    private static boolean has(final Cells cells, final int column) {
        return column >= 0 && !cells.text(column).isEmpty();
    }

    private long id(final Cells cells, final int column) {
        final long id = whole(cells, column, Long.MAX_VALUE);
        if (!hasLateDigits) {
            for (long rest = id; rest >= 1_000_000_000_000_000L; rest /= 10) {
                hasLateDigits |= rest % 10 != 0;
                lateZeros++;
            }
        }
        return id;
    }

    private static long whole(final Cells cells, final int column, final long most) {
        final String text = cells.text(column);
        try {
            final long value = Long.parseLong(text);
            if (value >= 1 && value <= most) {
                return value;
            }
        } catch (final NumberFormatException e) {
            requireDigits(cells, column);
            final long value = WHOLE.matcher(text).matches() ? cells.count(column) : 0;
            if (value >= 1 && value <= most) {
                return value;
            }
        }
        throw cells.bad(column, "must be a whole number from 1 to " + (most == Long.MAX_VALUE ? "2^63-1" : most)
            + ". Correct it, or delete the line if it is no wallet");
    }

    private static void requireDigits(final Cells cells, final int column) {
        if (ROUNDED.matcher(cells.text(column)).matches()) {
            throw cells.bad(column, "has lost its digits in a spreadsheet, which keeps " + KEPT_DIGITS + ". Use the original file");
        }
    }

    /** In a file of minor units even 100.00 is refused: it probably means a hundred times as much. */
    private long amount(final Cells cells, final int column) {
        final String text = cells.text(column);
        if (text.isEmpty()) {
            throw cells.bad(column, "must have an amount. Write 0 for no money");
        }
        try {
            if (form.decimals() == null && text.indexOf(form.form() == AmountForm.COMMA ? ',' : '.') >= 0) {
                requireDigits(cells, column);
                throw cells.bad(column, "must be in minor units, without decimals. If 99.40 means 9940, add --decimals 2");
            }
            return form.form().parse(text, form.decimals() == null ? 0 : form.decimals());
        } catch (final NumberFormatException e) {
            requireDigits(cells, column);
            throw cells.bad(column, e.getMessage() + ". Correct it, or state the form of all amounts with --amounts and --decimals");
        }
    }

    private void requireLedger(final Cells cells) {
        final long wanted = Integer.toUnsignedLong(form.ledger());
        final boolean isOther = has(cells, ledger) && whole(cells, ledger, Long.MAX_VALUE) != wanted;
        if (isOther || (has(cells, currency) && ledgerOf(cells.text(currency)) != wanted)) {
            throw cells.bad(isOther ? ledger : currency, "must be that of --ledger " + wanted + ". Import each currency from its own file");
        }
    }

    /** Numeric code of a currency in letters or digits; -1 = there is none. */
    private static long ledgerOf(final String currency) {
        try {
            return Character.isDigit(currency.charAt(0)) ? Long.parseLong(currency)
                : Currency.getInstance(currency.toUpperCase(Locale.ROOT)).getNumericCode();
        } catch (final IllegalArgumentException e) {
            return -1;
        }
    }

    private void readFlags(final Cells cells, final OpeningBalance wallet) {
        final List<String> words = BETWEEN_FLAGS.splitAsStream(cells.text(flags)).map(Cells::fold).toList();
        final boolean stopsDebits = words.contains("debitfrozen");
        final boolean stopsCredits = words.contains("creditfrozen");
        if (!List.of("debitfrozen", "creditfrozen", words.contains("unguarded") ? "unguarded" : "debitsmustnotexceedcredits")
            .containsAll(words)) {
            throw cells.bad(flags, "can have debit_frozen, credit_frozen, and either unguarded or debits_must_not_exceed_credits. "
                + "Remove the others");
        }
        if (words.contains("unguarded")) {
            wallet.unguarded();
        }
        if (stopsDebits || stopsCredits) {
            wallet.freeze(!stopsCredits ? Command.Side.DEBIT : stopsDebits ? Command.Side.BOTH : Command.Side.CREDIT);
        }
    }

    private void readUserData(final Cells cells, final OpeningBalance wallet) {
        if (has(cells, userData128) && UUID_TEXT.matcher(cells.text(userData128)).matches()) {
            wallet.userData128(UUID.fromString(cells.text(userData128)));
        } else if (has(cells, userData128)) {
            final BigInteger value = unsigned(cells, userData128, 2 * Long.SIZE);
            wallet.userData128(new UUID(value.shiftRight(Long.SIZE).longValue(), value.longValue()));
        }
        if (has(cells, userData64)) {
            wallet.userData64(unsigned(cells, userData64, Long.SIZE).longValue());
        }
        if (has(cells, userData32)) {
            wallet.userData32(unsigned(cells, userData32, Integer.SIZE).intValue());
        }
    }

    private static BigInteger unsigned(final Cells cells, final int column, final int bits) {
        final BigInteger value = DIGITS.matcher(cells.text(column)).matches() ? new BigInteger(cells.text(column)) : null;
        if (value == null || value.bitLength() > bits) {
            requireDigits(cells, column);
            throw cells.bad(column, "must be a whole number from 0 to 2^" + bits + "-1" + (bits > Long.SIZE ? ", or a UUID" : "")
                + ". Correct it, or leave it empty");
        }
        return value;
    }
}
