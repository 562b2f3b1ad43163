package io.suanpan.backoffice.night;

import io.suanpan.input.bill.StatementFormat;
import java.util.SortedSet;

/**
 * Bank accounts of one currency in the end-of-day plan.
 *
 * @param statements      names of the daily files
 * @param accounts        the bank's numbers of the accounts that count; empty = all in the currency
 * @param code            account code of their mirrors in the books
 * @param customerCodes   account codes of the customers' money
 * @param receivableCodes account codes of money that the channels still owe
 * @param transitDays     days for which the bank or the books may be ahead with a payment
 * @param rules           null = an operator books all lines that are no payouts
 */
record Bank(Money money, SortedSet<DatedPath> statements, StatementFormat format, SortedSet<String> accounts, int code,
    SortedSet<Integer> customerCodes,
    SortedSet<Integer> receivableCodes, int transitDays, BankRules rules) {}
