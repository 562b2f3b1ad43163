package io.suanpan.engine.host;

import io.suanpan.engine.ring.ResultHandler;

/** Thrown when a stage has failed and the ring has stopped. */
public final class RingFault extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param stage name of the failed stage
     * @param cause exception of that stage
     */
    public RingFault(final String stage, final Throwable cause) {
        super("the " + stage + " stage failed: " + cause.getMessage(), cause);
    }

    /** Answers a batch as unknown. An exception of its handler is added to the fault. */
    public static void answerUnknown(final ResultHandler handler, final Throwable fault) {
        try {
            handler.onUnknown(fault);
        } catch (final Throwable e) { // also an Error: the handlers after this one still wait
            suppress(fault, e);
        }
    }

    /** Adds a later exception to a fault as suppressed. It may be the fault itself, which cannot suppress itself. */
    @SuppressWarnings("ReferenceEquality") // only the same object is refused
    public static void suppress(final Throwable fault, final Throwable later) {
        if (later != fault) {
            fault.addSuppressed(later);
        }
    }
}
