package io.suanpan.input.file;

/** Failure whose message names the cause and the fix. The command line prints it as one line, also for the subclasses of an add-on. */
public class ExplainedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ExplainedException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
