package io.suanpan.backoffice.settle;

import java.io.IOException;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Holder of a bank account.
 *
 * @param account IBAN or another account number, without spaces
 * @param bank    BIC or clearing code of the bank; empty = none
 */
record Party(String name, String account, String bank) {
    private static final int NAME_CHARACTERS = 140;
    private static final int ACCOUNT_CHARACTERS = 34;
    private static final int LEAST_IBAN = 15;
    private static final int MODULUS = 97;
    private static final Pattern BIC = Pattern.compile("[A-Z]{6}[A-Z2-9][A-NP-Z0-9]([A-Z0-9]{3})?");

    /**
     * Checks the details of a party.
     *
     * @throws IllegalArgumentException names the wrong one and its rule
     */
    static Party of(final String name, final String account, final String bank) {
        if (name.isBlank() || name.length() > NAME_CHARACTERS || !isPrintable(name)) {
            throw new IllegalArgumentException("name: must have 1 to " + NAME_CHARACTERS + " characters, and no control characters");
        }
        final Party party = new Party(name.strip(), number("bank account", account), bank.isBlank() ? "" : number("bank", bank));
        if (party.isIban() && party.remainder() != 1) {
            throw new IllegalArgumentException(
                "bank account: the check digits of the IBAN " + party.account + " are wrong. Look for a typo");
        }
        return party;
    }

    static Party read(final Spool in) throws IOException {
        return new Party(in.text(), in.text(), in.text());
    }

    void write(final Spool out) throws IOException {
        out.add(name).add(account).add(bank);
    }

    boolean isIban() {
        return account.length() >= LEAST_IBAN && account.charAt(0) >= 'A' && account.charAt(1) >= 'A' && isDigit(account.charAt(2))
            && isDigit(account.charAt(3));
    }

    boolean hasBic() {
        return BIC.matcher(bank).matches();
    }

    private static String number(final String what, final String text) {
        final String number = text.replace(" ", "").replace("\u00a0", "").strip();
        boolean isValid = !number.isEmpty() && number.length() <= ACCOUNT_CHARACTERS && number.charAt(0) != '-';
        for (int i = 0; isValid && i < number.length(); i++) {
            final char c = number.charAt(i);
            isValid = isDigit(c) || c == '-' || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
        }
        if (!isValid) {
            throw new IllegalArgumentException(what + ": must have 1 to " + ACCOUNT_CHARACTERS + " letters, digits and hyphens"
                + (number.contains("+") ? ". A spreadsheet has rounded the number: format the column as text, and enter it again" : ""));
        }
        return number.toUpperCase(Locale.ROOT);
    }

    /** Remainder of ISO 7064, which is 1 for a valid IBAN. */
    private int remainder() {
        int remainder = 0;
        for (int i = 0; i < account.length(); i++) {
            final int digit = Character.digit(account.charAt((i + 4) % account.length()), Character.MAX_RADIX);
            if (digit < 0) {
                return 0;
            }
            remainder = (remainder * (digit > 9 ? 100 : 10) + digit) % MODULUS;
        }
        return remainder;
    }

    private static boolean isDigit(final char c) {
        return c >= '0' && c <= '9';
    }

    /** XML cannot carry the others. */
    private static boolean isPrintable(final String text) {
        int at = 0;
        while (at < text.length()) {
            final int c = text.codePointAt(at);
            if (Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE || c == 0xFFFE || c == 0xFFFF) {
                return false;
            }
            at += Character.charCount(c);
        }
        return true;
    }
}
