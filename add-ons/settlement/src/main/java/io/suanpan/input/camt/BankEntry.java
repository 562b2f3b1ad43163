package io.suanpan.input.camt;

import java.time.LocalDate;

/**
 * Movement on a bank account: one transaction of an entry, or an entry without transactions. The booked movements of a
 * statement add up to the change of its balance. A text is empty if the bank gives none.
 *
 * @param account       IBAN or other number of the account
 * @param currency      letters of ISO 4217
 * @param amount        signed minor units; positive = money came in
 * @param hasAmount     false = a transaction of a batch without an amount of its own; a later movement has the rest of the batch
 * @param booked        false = pending, or only for information
 * @param date          booking date; null = none
 * @param endToEndId    the payer's number of the payment
 * @param reference     the creditor's structured reference, or else the free text
 * @param bankReference the bank's number
 * @param batchId       the payer's number of the batch ({@code PmtInfId})
 * @param line          line in which it begins
 * @param mark          what the bank calls it
 * @param reason        codes and texts that can say why a payment has come back
 */
public record BankEntry(String account, String currency, long amount, boolean hasAmount, boolean booked, LocalDate date, String endToEndId,
    String reference, String bankReference, String batchId, long line, Mark mark, String reason) {
    /** Kind of a movement, by the bank's code. */
    public enum Mark {
        NONE,
        CHARGE,
        /** Only a word in its text says that it is a charge. */
        CHARGE_BY_WORD,
        INTEREST
    }

    public boolean isCharge() {
        return mark == Mark.CHARGE || mark == Mark.CHARGE_BY_WORD;
    }

    public boolean isInterest() {
        return mark == Mark.INTEREST;
    }

    public BankEntry withoutMark() {
        return new BankEntry(account, currency, amount, hasAmount, booked, date, endToEndId, reference, bankReference, batchId, line,
            Mark.NONE, reason);
    }
}
