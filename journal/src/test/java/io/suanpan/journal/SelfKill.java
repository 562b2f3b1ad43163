package io.suanpan.journal;

import java.io.IOException;

/** Kills its own process, without a chance to react. */
public final class SelfKill {
    private SelfKill() {}

    /** Sends SIGKILL to this process. Does not return. */
    public static void now() {
        try {
            new ProcessBuilder("sh", "-c", "kill -KILL " + ProcessHandle.current().pid()).start().waitFor();
        } catch (final IOException | InterruptedException e) {
            throw new IllegalStateException("cannot kill this process", e);
        }
        throw new IllegalStateException("survived a SIGKILL");
    }
}
