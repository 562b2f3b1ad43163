package io.suanpan.engine.command;

import java.util.List;

/**
 * Payment with legs and without a reference.
 *
 * @param id   id of the payment
 * @param legs transfers and holds without ids
 * @deprecated use {@link Payment}
 */
@Deprecated
public record Entry(Id128 id, List<Command> legs) {
    /** Most legs of a payment. */
    public static final int MAX_LEGS = Payment.MAX_LEGS;

    /** Checks the legs as {@link Payment} does. */
    public Entry {
        legs = new Payment(id, legs).legs();
    }

    /** See {@link Payment#of(Id128, Command...)}. */
    public static Entry of(final Id128 id, final Command... legs) {
        return new Entry(id, List.of(legs));
    }

    /** See {@link Payment#isLeg}. */
    public static boolean isLeg(final Operation operation) {
        return Payment.isLeg(operation);
    }

    /** See {@link Payment#encode}. */
    public void encode(final CommandBatch batch) {
        new Payment(id, legs).encode(batch);
    }

    /** See {@link Payment#commands}. */
    public List<Command> commands() {
        return new Payment(id, legs).commands();
    }
}
