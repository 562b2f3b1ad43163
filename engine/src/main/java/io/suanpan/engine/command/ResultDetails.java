package io.suanpan.engine.command;

import java.util.List;

/**
 * Part of a {@link Result} about legs, fee rules and dry runs.
 *
 * @param leg         number of the leg that was declined, from 1; 0 = none, or the command has only one
 * @param legs        records of all legs, the first included; empty = the command has only one leg and no rule
 * @param legsOmitted whether the node had no room for the legs in this answer; look the id up to see them
 * @param rule        name of the fee rule that a payment has used; empty = none
 * @param ruleVersion version that a payment has used, that {@code set_rule} has set, or that {@code lookup_rule} has found; 0 = none
 * @param fees        answer of {@code lookup_rule}
 * @param dryRun      whether the command was a dry run, which has changed nothing
 * @param order       order after a call on it; null = there is none
 * @param found       answer of {@code find_order}; otherwise null
 */
public record ResultDetails(
    int leg, List<TransferRecord> legs, boolean legsOmitted, String rule, int ruleVersion, List<Fee> fees, boolean dryRun,
    OrderRecord order, OrderName found) {
    /** Details of a plain result. */
    public static final ResultDetails NONE = new ResultDetails(0, List.of(), false, "", 0, List.of(), false);

    /** Creates details without an order. */
    public ResultDetails(
        final int leg, final List<TransferRecord> legs, final boolean legsOmitted, final String rule, final int ruleVersion,
        final List<Fee> fees, final boolean dryRun) {
        this(leg, legs, legsOmitted, rule, ruleVersion, fees, dryRun, null);
    }

    /** Creates the details of any result but that of {@code find_order}. */
    public ResultDetails(
        final int leg, final List<TransferRecord> legs, final boolean legsOmitted, final String rule, final int ruleVersion,
        final List<Fee> fees, final boolean dryRun, final OrderRecord order) {
        this(leg, legs, legsOmitted, rule, ruleVersion, fees, dryRun, order, null);
    }
}
