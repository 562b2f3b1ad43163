package io.suanpan.replication.service;

import org.slf4j.LoggerFactory;

/**
 * Receiver of a fault after which this node must not continue. If the service throws an exception, the cluster skips
 * the message on this node only, and its state would be wrong from then on. So the handler must end the process.
 */
@FunctionalInterface
public interface FaultHandler {
    /** Exit code of a process that ended itself. */
    int EXIT_CODE = 70;

    /** Handler that logs the reason and ends the process at once, without shutdown hooks, so that this node writes nothing more. */
    FaultHandler HALT = (where, cause) -> {
        try {
            LoggerFactory.getLogger(FaultHandler.class).error("This node stops because of a fault: {}", where, cause);
        } finally {
            Runtime.getRuntime().halt(FaultHandler.EXIT_CODE);
        }
    };

    /**
     * Ends the process. In tests it only records the fault.
     *
     * @param where activity during which the fault happened
     * @param cause the fault
     */
    void onFault(String where, Throwable cause);
}
