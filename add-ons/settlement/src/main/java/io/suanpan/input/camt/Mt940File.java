package io.suanpan.input.camt;

import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.InputFile;
import io.suanpan.input.file.InputLimits;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reader of SWIFT's MT940, with or without its envelope. Verifies that the opening balance and the lines give the closing balance, and
 * that all pages are there. It streams; the libraries for this hold a whole message in memory.
 */
final class Mt940File {
    private static final Pattern START = Pattern.compile("(?m)^ *:(?:25P?|60[FM]):");
    private static final Pattern TAG = Pattern.compile(":(\\d\\d[A-Z]?|NS):");
    private static final Set<String> TAGS = Set.of("13D", "20", "21", "25", "25P", "28", "28C", "60F", "60M", "61", "62F", "62M", "64",
        "65", "86", "NS");
    private static final Pattern BALANCE = Pattern.compile("([CD])(\\d{6})([A-Z]{3})(\\d+,?\\d*)");
    /** Value date, booking day, side, letter of the currency, amount, type, the owner's reference and the bank's. */
    private static final Pattern LINE = Pattern
        .compile("(\\d{6})(\\d{4}| {4})?(R?[CD])[A-Z]?\\n?(\\d+,?\\d*)[A-Z](?<type>.{3})(?<own>.*?)(?://(?<bank>.*))?(?:\\n(?s:.*))?");
    /** Marks of the German banks' subfields: those of the text, and the others. */
    private static final Pattern TEXT_MARK = Pattern.compile("\\?(?:2\\d|6[0-3])");
    private static final Pattern END_TO_END = keyword("EREF");
    private static final Pattern BATCH = keyword("[KP]REF");
    private static final Pattern REMITTANCE = keyword("(?:SVWZ|REMI(?:/USTD/)?)");
    /** Details in the German banks' subfields, and those that begin with a keyword between slashes. */
    private static final Pattern STRUCTURED = Pattern.compile("(?s)\\d{3}(\\?\\d\\d.*)?|/[A-Z]{4}/.*");
    private static final Pattern OWN_TEXT = Pattern.compile("\\?(?:2\\d|6[0-3])([^?]*)");
    /** In place of the owner's reference, banks write a word for none, a type, or the other party's account, perhaps with its name. */
    private static final Pattern NO_REFERENCE = Pattern
        .compile("(?i)NO ?N? ?REF|NOTPROVIDED|[EKPM]REF\\+?|MARF|[NF](TRF|MSC|CHG|DDT|STO|INT|COM|RTI)"
            + "|[A-Z]{2}\\d\\d[A-Z]{4}\\d{8,}( .*)?|P\\d{9}( .*)?|\\d{7,10} {2,}\\D.*");
    /** Other party's account in the details. */
    private static final Pattern OTHER_ACCOUNT = Pattern.compile("(?:\\?31|/CNTP/|/IBAN/)(\\w+)");
    private static final int CENTURY = 2000;
    private static final int HALF_YEAR = 6;
    private static final int LONGEST_REFERENCE = 16;

    private final InputFile text;
    private final Consumer<BankEntry> listener;
    private final List<BankStatement> statements = new ArrayList<>();
    private String id = "";
    private String account;
    private long line;
    /** Null = no statement is open. */
    private Balance opening;
    private boolean isOnPage;
    /** True if blanks fill its lines, as that of its balance shows. Otherwise a blank at the end of a line is a part of the text. */
    private boolean isPadded;
    private long balance;
    /** Line that waits for its details; null = none. */
    private Matcher entry;
    private long entryLine;
    private final StringBuilder details = new StringBuilder();

    private record Balance(String account, LocalDate date, String currency, long amount, long line) {}

    Mt940File(final InputFile text, final Consumer<BankEntry> listener) {
        this.text = text;
        this.listener = listener;
    }

    static boolean isOne(final String start) {
        return !start.startsWith("<") && START.matcher(start).find();
    }

    List<BankStatement> read() throws IOException {
        final StringBuilder value = new StringBuilder();
        String tag = "";
        long number = 1;
        for (String next = text.reader().readLine(); next != null; next = text.reader().readLine(), number++) {
            final Matcher start = TAG.matcher(next.stripLeading());
            if (start.lookingAt() && TAGS.contains(start.group(1))) {
                onField(tag, value.toString());
                tag = start.group(1);
                line = number;
                value.replace(0, value.length(), next.stripLeading().substring(start.end()));
            } else if (!next.isBlank()) {
                value.append('\n').append(next);
            }
            if (value.length() + details.length() > InputLimits.CELL_CHARACTERS) {
                throw bad("a field is longer than the limit of " + InputLimits.CELL_CHARACTERS
                    + " characters; check that this is the right file");
            }
        }
        onField(tag, value.toString());
        if (opening != null || account != null || statements.isEmpty()) {
            throw bad("the statement has no closing balance (:62F:), so it is incomplete; download it again");
        }
        return statements;
    }

    private static Pattern keyword(final String name) {
        return Pattern.compile(name + "\\+(.*?)(?=[A-Z]{4}\\+|MTLG:|\\?\\d\\d|$)|/" + name + "/(.*?)(?=/+[A-Z]{4}/|/*$)");
    }

    private void onField(final String tag, final String value) {
        if (tag.equals("86") || tag.equals("NS")) {
            details.append(details.isEmpty() ? "" : " ").append(
                value.lines().map(part -> isPadded ? part.stripTrailing() : part).collect(Collectors.joining()));
            return;
        }
        if (entry != null) {
            passEntry();
        }
        details.setLength(0);
        final String first = Cells.clean(value.lines().findFirst().orElse(""));
        switch (tag) {
            case "20" -> id = first;
            case "25", "25P" -> account = first.replace(" ", "");
            case "60F", "60M" -> {
                isPadded = value.endsWith(" ") || value.endsWith("\t");
                onOpening(balance(first), tag.equals("60F"));
            }
            case "61" -> onLine(value.strip());
            case "62F", "62M" -> onClosing(balance(first), tag.equals("62F"));
            default -> {}
        }
    }

    private void onOpening(final Balance stated, final boolean isFirst) {
        if (isOnPage || (opening == null ? !isFirst : !continues(stated))) {
            throw bad("this balance does not continue the page before, so a page is missing; ask the bank for the whole statement");
        }
        if (opening == null) {
            opening = stated;
            balance = stated.amount();
        }
        isOnPage = true;
    }

    private void onLine(final String value) {
        entry = LINE.matcher(value);
        entryLine = line;
        if (!isOnPage || !entry.matches()) {
            throw bad(
                ":61: must follow an opening balance, and have a date, C or D, an amount and a type; is " + BadInputException.quote(value));
        }
    }

    private void onClosing(final Balance stated, final boolean isLast) {
        if (!isOnPage || !continues(stated)) {
            throw bad("the opening balance and the lines add up to " + AmountForm.text(balance, AmountForm.decimalsOf(stated.currency()))
                + ", so the statement is incomplete or was changed. Download it again");
        }
        if (statements.size() == InputLimits.XML_NAMES) {
            throw bad("is beyond the limit of " + InputLimits.XML_NAMES + " statements; ask the bank for smaller files");
        }
        isOnPage = false;
        if (isLast) {
            statements
                .add(new BankStatement(id, account, stated.currency(), stated.date(), opening.amount(), balance, opening.line(), true));
            opening = null;
            account = null;
        }
    }

    private boolean continues(final Balance stated) {
        return stated.amount() == balance && stated.currency().equals(opening.currency()) && stated.account().equals(opening.account());
    }

    private void passEntry() {
        final long next = line;
        line = entryLine;
        final String side = entry.group(3);
        final long amount = amount(entry.group(4), opening.currency()) * (side.equals("C") || side.equals("RD") ? 1 : -1);
        final String all = TEXT_MARK.matcher(details).replaceAll("").strip();
        final String text = !STRUCTURED.matcher(details.toString().strip()).matches() ? all
            : OWN_TEXT.matcher(details).results().map(field -> field.group(1)).collect(Collectors.joining()).strip();
        try {
            balance = Math.addExact(balance, amount);
        } catch (final ArithmeticException e) {
            throw bad("the lines add up to more than 2^63-1 minor units");
        }
        final BankEntry.Mark mark = switch (entry.group("type")) {
            case "CHG", "COM" -> BankEntry.Mark.CHARGE;
            case "INT" -> BankEntry.Mark.INTEREST;
            default -> BankEntry.Mark.NONE;
        };
        listener.accept(new BankEntry(account, opening.currency(), amount, true, true, bookingDay(), find(END_TO_END, all, ownReference()),
            find(REMITTANCE, all, text), Objects.toString(entry.group("bank"), "").strip(), find(BATCH, all, ""), line, mark, all));
        entry = null;
        line = next;
    }

    /** Empty = the line has none. An account can be cut, or filled up with zeros. */
    private String ownReference() {
        final String own = entry.group("own").strip();
        final String digits = own.replaceFirst("^0+", "");
        final boolean isAccount = !digits.isEmpty()
            && OTHER_ACCOUNT.matcher(details).results().map(found -> found.group(1).replaceFirst("^0+", ""))
                .anyMatch(other -> other.equals(digits) || (own.length() == LONGEST_REFERENCE && other.startsWith(digits)));
        return isAccount || NO_REFERENCE.matcher(own).matches() ? "" : own;
    }

    /** The booking day has no year, and is near the value date. Null = the line has none. */
    private LocalDate bookingDay() {
        final String day = entry.group(2);
        if (day == null || day.isBlank()) {
            return null;
        }
        final int months = Integer.parseInt(entry.group(1).substring(2, 4)) - Integer.parseInt(day.substring(0, 2));
        return date(Integer.parseInt(entry.group(1).substring(0, 2)) + months / (HALF_YEAR + 1), day);
    }

    private static String find(final Pattern keyword, final String all, final String otherwise) {
        final Matcher found = keyword.matcher(all);
        final String value = found.find() ? Objects.toString(found.group(1), found.group(2)).strip() : "";
        return value.isEmpty() || value.equals("NOTPROVIDED") ? otherwise : value;
    }

    private Balance balance(final String value) {
        final Matcher parts = BALANCE.matcher(value);
        if (account == null || !parts.matches() || AmountForm.decimalsOf(parts.group(3)) < 0) {
            throw bad("a balance must follow the account (:25:), and have C or D, a date, a currency and an amount; is "
                + BadInputException.quote(value));
        }
        return new Balance(account, date(Integer.parseInt(parts.group(2).substring(0, 2)), parts.group(2).substring(2)), parts.group(3),
            amount(parts.group(4), parts.group(3)) * (parts.group(1).equals("C") ? 1 : -1), line);
    }

    private LocalDate date(final int year, final String monthAndDay) {
        try {
            return LocalDate.parse(CENTURY + year + monthAndDay, DateTimeFormatter.BASIC_ISO_DATE);
        } catch (final DateTimeException e) {
            throw bad(monthAndDay + " must be a month and a day");
        }
    }

    private long amount(final String digits, final String currency) {
        try {
            return AmountForm.COMMA.parse(digits.endsWith(",") ? digits + '0' : digits, AmountForm.decimalsOf(currency));
        } catch (final NumberFormatException e) {
            throw bad("the amount " + BadInputException.quote(digits) + ' ' + e.getMessage());
        }
    }

    private BadInputException bad(final String what) {
        return new BadInputException(text.name(), Math.max(1, line), what);
    }
}
