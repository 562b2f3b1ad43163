package io.suanpan.backoffice.settle.plan;

import io.suanpan.backoffice.settle.calculation.BankCalendar;
import java.text.Normalizer;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.temporal.TemporalAdjusters;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rules of a SEPA credit transfer.
 *
 * @param payer address of the holder of the account that pays
 */
public record Sepa(Address payer) {
    static final int EURO = 978;
    public static final int NAME_CHARACTERS = 70;
    public static final long MOST_CENTS = 99_999_999_999L;

    private static final Set<String> EEA = Set
        .of("AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IS IT LI LT LU LV MT NL NO PL PT RO SE SI SK".split(" ", -1));
    private static final Set<String> OTHERS = Set.of("AD AL CH GB GI MC MD ME MK RS SM VA".split(" ", -1));
    private static final Set<MonthDay> CLOSED = Set.of(MonthDay.of(1, 1), MonthDay.of(5, 1), MonthDay.of(12, 25), MonthDay.of(12, 26));
    /** Letters that have no accent to drop, and signs with a near one. */
    private static final Map<Character, String> SPELLINGS = Stream
        .of("ßss ẞSS ÆAE æae ŒOE œoe ØO øo ŁL łl ĐD đd ÐD ðd ÞTH þth ĦH ħh ıi &+ ’' \"' –- _-".split(" ", -1))
        .collect(Collectors.toMap(pair -> pair.charAt(0), pair -> pair.substring(1)));

    /** Spells a text in SEPA's Latin characters, and shortens it. Throws an {@link IllegalArgumentException} for another script. */
    public static String text(final String what, final String text, final int most) {
        final StringBuilder latin = new StringBuilder();
        for (final char c : Normalizer.normalize(text, Normalizer.Form.NFKD).toCharArray()) {
            if (SPELLINGS.containsKey(c)) {
                latin.append(SPELLINGS.get(c));
            } else if (c <= 'z' && (Character.isLetterOrDigit(c) || "/-?:().,'+ ".indexOf(c) >= 0)) {
                latin.append(c);
            } else if (Character.isLetterOrDigit(c)) {
                throw new IllegalArgumentException(what + ": SEPA allows only Latin letters. Enter the bank's Latin spelling");
            } else if (Character.getType(c) != Character.NON_SPACING_MARK) {
                latin.append('.');
            }
        }
        return latin.substring(0, Math.min(most, latin.length())).strip();
    }

    /** Throws an {@link IllegalArgumentException} for a party that a SEPA payment cannot name. */
    void require(final Party party, final Address address) {
        final String country = party.isIban() ? party.account().substring(0, 2) : "";
        if (text("name", party.name(), NAME_CHARACTERS).isEmpty() || (!EEA.contains(country) && !OTHERS.contains(country))) {
            throw new IllegalArgumentException("bank account: SEPA needs a name, and the IBAN of one of its countries");
        }
        if (!party.bank().isEmpty() && !party.hasBic()) {
            throw new IllegalArgumentException("bank: in SEPA it must be a BIC, or empty");
        }
        if (OTHERS.contains(country) && (address.equals(Address.NONE) || payer.equals(Address.NONE))) {
            throw new IllegalArgumentException(
                "a SEPA payment outside the EEA needs the party's town and country, and bank.address in the plan");
        }
    }

    /** First day from a date on which both the bank and the euro's clearing work. */
    static LocalDate workingDay(final LocalDate date, final BankCalendar calendar) {
        LocalDate day = calendar.atOrAfter(date);
        for (int skipped = 0; isClosed(day); skipped++) { // a calendar can be open on weekends alone
            day = skipped < DayOfWeek.values().length ? calendar.atOrAfter(day.plusDays(1)) : day.plusDays(1);
        }
        return day;
    }

    private static boolean isClosed(final LocalDate day) {
        final LocalDate easter = easter(day.getYear());
        return day.getDayOfWeek().compareTo(DayOfWeek.FRIDAY) > 0 || CLOSED.contains(MonthDay.from(day)) || day.equals(easter.minusDays(2))
            || day.equals(easter.plusDays(1));
    }

    /** The Sunday after the full moon of Gauss's rule. */
    private static LocalDate easter(final int year) {
        final int century = year / 100;
        final int moon = (19 * (year % 19) + 15 + (3 * century + 3) / 4 - (8 * century + 13) / 25) % 30;
        return LocalDate.of(year, 3, 21).plusDays(moon - (moon + year % 19 / 11) / 29).with(TemporalAdjusters.next(DayOfWeek.SUNDAY));
    }
}
