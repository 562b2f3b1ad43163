package io.suanpan.backoffice.settle.plan;

import io.suanpan.client.spool.Spool;
import io.suanpan.engine.file.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Holder of a bank account.
 *
 * @param account IBAN or another account number, without spaces
 * @param bank    BIC or clearing code of the bank; empty = none
 */
public record Party(String name, String account, String bank) {
    private static final int NAME_CHARACTERS = 140;
    private static final int ACCOUNT_CHARACTERS = 34;
    private static final int LEAST_IBAN = 15;
    private static final int MODULUS = 97;
    private static final Pattern BIC = Pattern.compile("[A-Z]{6}[A-Z2-9][A-NP-Z0-9]([A-Z0-9]{3})?");

    private static final ThreadLocal<MessageDigest> SHA256 = ThreadLocal.withInitial(Sha256::start);
    private static final Pattern PLACEHOLDER = Pattern.compile("\\D*|[0-]*|(\\d)\\1{5,}|0?123456(7(8(90?)?)?)?");
    /** A spreadsheet keeps 15 digits, and writes zeros for the others. */
    private static final Pattern CUT_OFF = Pattern.compile("[1-9]\\d{14}0{3,}");
    private static final Pattern NO_NAME = Pattern.compile("(?i)#(N/A|[A-Z/0]+[!?])|[?\\uFFFD -]+|n/a|null|tbd");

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

    /** As {@link #of}, and refuses what only looks like a name or a number. */
    static Party payee(final String name, final String account, final String bank) {
        final Party party = of(name, account, bank);
        if (NO_NAME.matcher(party.name).matches()) {
            throw new IllegalArgumentException("name: " + party.name + " is a placeholder. Enter the holder of the bank account");
        }
        if (!party.isIban() && (party.account.contains("XXXX") || PLACEHOLDER.matcher(party.account).matches())) {
            throw new IllegalArgumentException("bank account: " + party.account + " is a placeholder. Enter the real number");
        }
        if (account.endsWith("000") && CUT_OFF.matcher(account).matches()) {
            throw new IllegalArgumentException("bank account: " + account + " has only zeros after 15 digits, as a spreadsheet leaves it. "
                + "Enter it again as text; if it is right, put a space into it");
        }
        return party;
    }

    public static Party read(final Spool in) throws IOException {
        return new Party(in.text(), in.text(), in.text());
    }

    public void write(final Spool out) throws IOException {
        out.add(name).add(account).add(bank);
    }

    public boolean isIban() {
        return account.length() >= LEAST_IBAN && account.charAt(0) >= 'A' && account.charAt(1) >= 'A' && isDigit(account.charAt(2))
            && isDigit(account.charAt(3));
    }

    /** Hash of the numbers, whose lowest bit is 0 and whose next is 1. Ledgers store it. */
    public int fingerprint() {
        return ByteBuffer.wrap(SHA256.get().digest((account + ' ' + bank).getBytes(StandardCharsets.UTF_8))).getInt() << 2 | 2;
    }

    public boolean hasBic() {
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
