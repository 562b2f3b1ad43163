package io.suanpan.replication.seal;

import java.security.SecureRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Time, threads and limits of sealed sockets, which tests replace.
 *
 * @param clock          nanoseconds
 * @param workers        compute the steps of handshakes, which take milliseconds. Each handshake has at most one step waiting
 * @param ids            draws the ids of associations
 * @param sides          creates the protocol of each socket
 * @param ofCallers      spares in which this process has called
 * @param ofAnswerers    spares in which it has answered
 * @param renewalRecords records after which a caller gets new keys. No key encrypts more than twice as many
 */
record Surroundings(LongSupplier clock, Executor workers, IntSupplier ids, Side.Factory sides, Spares ofCallers, Spares ofAnswerers,
    long renewalRecords) {
    /** The records keep AES-GCM within the limit of RFC 9325, 4.4. */
    static final Surroundings OF_THIS_PROCESS = new Surroundings(System::nanoTime, startWorkers(), new SecureRandom()::nextInt, Side::of,
        new Spares(), new Spares(), 1 << 23);

    private static final int WORKERS = 2;

    /** Starts the threads now. If a media driver started them, they would inherit the core to which it is pinned. */
    private static Executor startWorkers() {
        final ThreadPoolExecutor workers = new ThreadPoolExecutor(WORKERS, WORKERS, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("suanpan-dtls").daemon().factory());
        workers.prestartAllCoreThreads();
        return workers;
    }
}
