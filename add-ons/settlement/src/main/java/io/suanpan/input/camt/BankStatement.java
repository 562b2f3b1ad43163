package io.suanpan.input.camt;

import java.time.LocalDate;

/**
 * Statement of one bank account. Amounts are signed minor units; positive = the bank owes the account's owner.
 *
 * @param id       the bank's number of the statement
 * @param account  IBAN or other number of the account
 * @param currency letters of ISO 4217
 * @param date     day of the closing balance
 * @param opening  booked balance at the start
 * @param closing  booked balance at the end
 * @param line     line in which it begins
 * @param hasBalances false = this is a notification, whose balances are 0
 */
public record BankStatement(String id, String account, String currency, LocalDate date, long opening, long closing, long line,
    boolean hasBalances) {}
