package io.suanpan.benchmarks.load;

import io.suanpan.engine.command.CommandBatch;

/** Source of the commands of a run. */
public interface Workload {
    /**
     * Writes the next commands of a session into an empty batch.
     *
     * @param flight flight of the session; remembers the calls
     * @param count  most commands to write
     * @return number of commands; 0 = no more commands
     */
    int fill(CommandBatch batch, Flight flight, int count);

    /** Called on the thread that has filled a flight, when the flight is back. */
    default void onReturn(final Flight flight) {
        // Most commands do not depend on earlier ones.
    }
}
