package io.suanpan.benchmarks.load;

import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Drivers of one phase of a run. Call {@link #start}, then {@link #stop} or {@link #join}; for one use, by one thread. */
public final class Load {
    /** Prefix of the names of driver threads. */
    public static final String THREAD_PREFIX = "bench-driver-";

    private final List<Driver> drivers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    /**
     * Prepares the drivers.
     *
     * @param shape     way in which commands are sent
     * @param submitter receives the batches, and answers all of them on one thread
     * @param workload  must be thread-safe if there are several drivers
     * @param answers   receives the answers
     */
    public Load(
        final LoadShape shape, final Submitter submitter, final Workload workload, final AnswerListener answers) {
        for (int i = 0; i < shape.drivers(); i++) {
            final Driver driver = shape.isClosed()
                ? new ClosedLoop(shape, i, submitter, workload, answers)
                : new OpenLoop(shape, i, submitter, workload, answers, System::nanoTime);
            final Thread thread = new Thread(driver, THREAD_PREFIX + i);
            thread.setDaemon(true);
            drivers.add(driver);
            threads.add(thread);
        }
    }

    /** Sends all commands of a workload in large batches, and waits for their answers. */
    public static void sendAll(final LoadShape shape, final Submitter submitter, final Workload workload, final AnswerListener answers)
        throws InterruptedException {
        final Load load = new Load(shape.bulk(), submitter, workload, answers);
        load.start();
        load.join();
    }

    /** Starts to send. */
    public void start() {
        threads.forEach(Thread::start);
    }

    /**
     * Sends nothing more than is due, and waits until everything is answered.
     *
     * @throws InterruptedException while waiting
     */
    public void stop() throws InterruptedException {
        drivers.forEach(Driver::stop);
        join();
    }

    /**
     * Waits until the workload is exhausted and everything is answered.
     *
     * @throws InterruptedException while waiting
     */
    public void join() throws InterruptedException {
        for (final Thread thread : threads) {
            thread.join();
        }
    }

    /** Waits for the end for some milliseconds; false = a driver still works. */
    public boolean join(final long millis) throws InterruptedException {
        for (final Thread thread : threads) {
            if (!thread.join(Duration.ofMillis(millis))) {
                return false;
            }
        }
        return true;
    }

    /** Whether some driver still sends or waits for answers; false before the start and after the end. */
    public boolean isWorking() {
        return threads.stream().anyMatch(Thread::isAlive);
    }

    /** Number of times that the ring was full; each time the driver tried again. Call it after the end. */
    public long overloads() {
        return drivers.stream().mapToLong(Driver::overloads).sum();
    }

    /** Batches that were never answered. Call it after the end. */
    public long missing() {
        return drivers.stream().mapToLong(Driver::missing).sum();
    }

    /** Commands that were due and never sent: 0 in a closed loop. Call it after the end. */
    public long backlog() {
        return drivers.stream().mapToLong(driver -> driver instanceof OpenLoop open ? open.backlog() : 0).sum();
    }

    /** Reason why sending ended early; null = none. Call it after the end. */
    public Submission refusal() {
        return drivers.stream().map(Driver::refusal).filter(refusal -> refusal != null).findFirst().orElse(null);
    }
}
