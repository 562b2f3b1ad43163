package io.suanpan.node.cli;

/** Exit codes of the process. These numbers do not change. */
public final class ExitCode {
    /** The work was done. A declined command is work done. */
    public static final int OK = 0;

    /** The work failed. */
    public static final int FAILED = 1;

    /** The command line or the input cannot be understood. */
    public static final int USAGE = 2;

    /** The work has stopped until a person decides. */
    public static final int NEEDS_PERSON = 4;

    /** A check could not be made, so it says nothing about the books. */
    public static final int NOT_CHECKED = 5;
    /** Run it again: the work waits for a file, or a node has stood still. */
    public static final int TRY_AGAIN = 75;

    private ExitCode() {}
}
