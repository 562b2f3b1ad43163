package io.suanpan.backoffice.settle.stored;

import io.suanpan.input.camt.BankEntry;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Number by which the bank knows a payout: {@code 20261124-20010001}, its book date and the merchant's account. The number of a bank file
 * has the control account instead: {@code 20261124-C29090001}. Both are the same whenever they are written, so that a bank can recognise a
 * second copy. A payout also has a {@linkplain #shortText short form}, which no format cuts.
 *
 * @param isFile whether it numbers a file
 */
public record PayoutNumber(LocalDate bookDate, long account, boolean isFile) {
    private static final Pattern FORM = Pattern.compile("([0-9]{8})-([Cc]?)([1-9][0-9]{0,18})");
    private static final Pattern SHORT = Pattern.compile("(?i)([A-Z][0-9A-Z]{2})([01][0-9A-Z]{12})");
    private static final Pattern QUOTED = Pattern.compile("(?<![\\w-])" + FORM + "(?![\\w-])");
    private static final Pattern QUOTED_SHORT = Pattern.compile("(?<![\\w-])" + SHORT + "(?![\\w-])");
    /** Characters of a reference that MT940 keeps. */
    public static final int KEPT = 16;
    private static final int RADIX = 36;
    private static final int DATE_DIGITS = 3;
    /** Added to an epoch day, so that the dates from 2000 to 2092 begin with a letter, and no spreadsheet sees a number. */
    private static final long DATE_OFFSET = 10 * RADIX * RADIX - LocalDate.of(2000, 1, 1).toEpochDay();

    /** Reads an end-to-end id or a message id; null = the text is none of ours. */
    public static PayoutNumber parse(final String text) {
        final java.util.regex.Matcher form = FORM.matcher(text);
        try {
            if (text.length() == KEPT && SHORT.matcher(text).matches()) {
                final long account = Long.parseLong(text.substring(DATE_DIGITS), RADIX);
                return account == 0 ? null
                    : new PayoutNumber(LocalDate.ofEpochDay(Long.parseLong(text.substring(0, DATE_DIGITS), RADIX) - DATE_OFFSET), account,
                        false);
            }
            final LocalDate date = form.matches() ? LocalDate.parse(form.group(1), DateTimeFormatter.BASIC_ISO_DATE) : LocalDate.EPOCH;
            return date.isAfter(LocalDate.EPOCH) ? new PayoutNumber(date, Long.parseLong(form.group(3)), !form.group(2).isEmpty()) : null;
        } catch (final DateTimeParseException | NumberFormatException e) {
            return null;
        }
    }

    /**
     * Number that a line of a bank's statement names, also within its free text; null = none. A number that another one continues was cut.
     * A bank's own reference can look like a short form, so that counts last.
     */
    public static PayoutNumber of(final BankEntry entry) {
        final List<String> texts = List.of(entry.endToEndId(), within(entry.reference()), only(QUOTED_SHORT, entry.reference()),
            entry.batchId());
        final List<PayoutNumber> named = texts.stream().map(PayoutNumber::parse).filter(Objects::nonNull).toList();
        final PayoutNumber first = texts.stream().filter(FORM.asMatchPredicate()).map(PayoutNumber::parse).filter(Objects::nonNull)
            .findFirst()
            .orElse(named.isEmpty() ? null : named.get(0));
        return named.stream().filter(other -> !other.equals(first)
            && (first.isStartOf(other) || (first.isFile && !other.isFile && other.bookDate.equals(first.bookDate)))).findFirst()
            .orElse(first);
    }

    /** The one number in a free text; the text itself if it has none, or several. */
    public static String within(final String text) {
        final String whole = only(QUOTED, text);
        return whole.equals(text) ? only(QUOTED_SHORT, text) : whole;
    }

    private static String only(final Pattern pattern, final String text) {
        final List<String> quoted = pattern.matcher(text).results().map(MatchResult::group).distinct().toList();
        return quoted.size() == 1 ? quoted.get(0) : text;
    }

    /** Returns true if a bank can have cut another number to this one. */
    public boolean isStartOf(final PayoutNumber other) {
        return other.toString().startsWith(toString());
    }

    /** The number in 16 letters and digits: 3 for the date, and 13 for the account, both to the base 36. */
    public String shortText() {
        final String day = Long.toString(bookDate.toEpochDay() + DATE_OFFSET, RADIX);
        final String digits = Long.toString(account, RADIX);
        final String text = (day + "0".repeat(KEPT - DATE_DIGITS - digits.length()) + digits).toUpperCase(Locale.ROOT);
        return !isFile && SHORT.matcher(text).matches() ? text : toString();
    }

    /** Payout to which a command of a merchant's account belongs, by its id; null = no settlement has sent it. */
    public static PayoutNumber ofStep(final UUID id, final long merchant) {
        return SettlementStep.of(id, merchant) == null ? null : new PayoutNumber(SettlementStep.date(id), merchant, false);
    }

    /** Id of the payout's hold. */
    public UUID holdId() {
        return SettlementStep.PAYOUT.id(bookDate, account);
    }

    @Override
    public String toString() {
        return bookDate.getYear() * 10_000 + bookDate.getMonthValue() * 100 + bookDate.getDayOfMonth() + (isFile ? "-C" : "-") + account;
    }
}
