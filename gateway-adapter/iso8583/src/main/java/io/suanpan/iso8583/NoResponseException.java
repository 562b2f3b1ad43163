package io.suanpan.iso8583;

/** Thrown when the adapter cannot know whether a message has moved money, or still will. It then sends no response. */
final class NoResponseException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NoResponseException(final String why) {
        super(why, null, false, false);
    }
}
