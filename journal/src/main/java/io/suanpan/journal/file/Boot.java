package io.suanpan.journal.file;

/** Id of the machine's current boot. Pages that were not synced survive the end of a process, but not a reboot. */
public final class Boot {

    private Boot() {}

    /** Id of this boot: changes with every boot of the machine; if that is unknown, with every start of the process. */
    public static String id() {
        return OperatingSystem.current().bootId()
            .orElseGet(() -> "process-" + ProcessHandle.current().pid() + '-' + ProcessHandle.current().info().startInstant().orElse(null));
    }
}
