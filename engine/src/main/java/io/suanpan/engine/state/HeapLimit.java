package io.suanpan.engine.state;

/**
 * Largest heap of this process. The ledger asks for it only to stop before it runs out of memory; no result may depend on
 * it, because each member of a cluster has another heap.
 */
public final class HeapLimit {
    private HeapLimit() {}

    /** Bytes of the largest heap. */
    public static long bytes() {
        return Runtime.getRuntime().maxMemory();
    }

    /** Bytes of the largest heap that are not in use now. Garbage counts as used. */
    public static long freeBytes() {
        return bytes() - Runtime.getRuntime().totalMemory() + Runtime.getRuntime().freeMemory();
    }
}
