package io.suanpan.replication.wire;

/**
 * Reason why a whole message was refused. Nothing in it was numbered or applied. Numbers are part of the wire format
 * and never change.
 */
public enum MessageRefusal {
    /** The message or one of its frames has a wrong form. */
    MALFORMED(1),
    /** This node does not know the version of the message. */
    UNKNOWN_VERSION(2),
    /** The session's role does not allow one of the operations. */
    NOT_AUTHORISED(3),
    /** The books were restored, and take no changes until an operator opens them. */
    CLOSED(4);

    /** In the order of their numbers. */
    private static final MessageRefusal[] ALL = values();

    private final int number;

    MessageRefusal(final int number) {
        this.number = number;
    }

    /** The number on the wire, from 1. */
    public int number() {
        return number;
    }

    /**
     * Finds a reason by its number.
     *
     * @param number number from a message
     * @return null = unknown
     */
    public static MessageRefusal ofNumber(final int number) {
        return number >= 1 && number <= ALL.length ? ALL[number - 1] : null;
    }
}
