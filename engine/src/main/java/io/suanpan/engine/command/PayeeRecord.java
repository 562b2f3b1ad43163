package io.suanpan.engine.command;

/**
 * Part of an order that belongs to one payee. Amounts are in minor units.
 *
 * @param account     id of its account
 * @param amount      its share of the order
 * @param reserved    part of it that can still be captured
 * @param captured    part of it that was paid
 * @param fee         fees that this payee has paid for that, without those of disputes
 * @param refunded    given back by refunds and by a cancellation
 * @param feeRefunded part of the fee that these have returned
 * @param disputed    taken back by open disputes
 * @param chargedBack taken back by lost disputes
 * @param kept        what it keeps, after fees, refunds and disputes; can be negative
 * @param rule        name of the rule that applies to its part alone; empty = none
 * @param ruleVersion version of that rule; 0 = none
 */
public record PayeeRecord(
    long account, long amount, long reserved, long captured, long fee, long refunded, long feeRefunded, long disputed, long chargedBack,
    long kept, String rule, int ruleVersion) {}
