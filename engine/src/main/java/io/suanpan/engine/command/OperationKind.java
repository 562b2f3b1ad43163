package io.suanpan.engine.command;

/** Kind of an {@link Operation}. It decides who may send the operation, and what a read-only node does with it. */
public enum OperationKind {
    /** Reads about one account or one transfer. */
    READ,
    /** Reads about all accounts. */
    AUDIT,
    /** Opens an account or moves money. */
    BOOKING,
    /** Part of a booking, in a frame of its own. */
    PART,
    /** Act of an operator on the books. The journal has it with the key that asked. */
    CONTROL,
    /** A node sends it for an operator. */
    UPKEEP,
    /** A node sends it on its own authority. */
    NODE;

    /** Operations of this kind: one bit for each, 1 shifted by its number. Allocates. */
    public int operations() {
        return Operation.bits(operation -> operation.kind() == this);
    }
}
