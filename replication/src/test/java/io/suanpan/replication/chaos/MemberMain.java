package io.suanpan.replication.chaos;

import io.aeron.cluster.service.Cluster;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.history.DiskHistory;
import io.suanpan.history.HistoryContext;
import io.suanpan.journal.JournalContext;
import io.suanpan.replication.member.ClusterDurability;
import io.suanpan.replication.member.ClusterMember;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.replication.member.StagedStream;
import io.suanpan.replication.member.Timeouts;
import io.suanpan.replication.service.LedgerServiceContext;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.SemanticVersion;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Child JVM of one member. It prints its state repeatedly, obeys orders, and ends when its standard input ends. */
final class MemberMain {
    static final int MEMBERS = 3;
    static final String STATE = "state";
    static final String DONE = "done";
    static final String READ = "read";
    static final String SEEN = "seen";
    static final int FAULT = 1;
    /** Variables of a member's environment: names of timeouts, and the log's version. */
    static final String TIMEOUTS = "SUANPAN_TIMEOUTS";
    static final String LOG_VERSION = "SUANPAN_LOG_VERSION";
    /** Variable that gives a member a history and a synced log. */
    static final String ON_DISK = "SUANPAN_ON_DISK";

    private static final Logger LOG = LoggerFactory.getLogger(MemberMain.class);
    private static final long TELLING_NS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final int ACCOUNTS = 100;
    private static final int TRANSFERS = 1_000_000;
    private static final StagedStream SNAPSHOTS = new StagedStream();

    private static volatile boolean isToEnd;
    private static volatile boolean isTerminated;
    private static volatile MemberReader reader;
    private static volatile ClusterMember running;

    private MemberMain() {}

    static LedgerContext ledger() {
        return new LedgerContext().accounts(ACCOUNTS).transfers(TRANSFERS).holds(ACCOUNTS);
    }

    /** Ledger of a member with {@link #ON_DISK}: it has few records in memory. */
    static LedgerContext ledgerWithHistory() {
        final LedgerContext ledger = ledger().holds(10_000);
        MapHistory.configure(ledger, 4_096);
        return ledger;
    }

    /** Arguments: number of the member, all members, directory of this one and of its media driver, and the secret. */
    public static void main(final String[] arguments) {
        final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        final Thread listener = new Thread(() -> listen(out));
        listener.setDaemon(true);
        listener.start();
        int exitCode = FAULT;
        try (ClusterMember member = ClusterMember.launch(context(arguments))) {
            running = member;
            reader = new MemberReader(member, out);
            while (!isToEnd && !isTerminated) {
                final LedgerProgress.Reading reading = member.service().progress();
                out.println(STATE + " " + (member.service().role() == Cluster.Role.LEADER) + " " + reading.sequence() + " "
                    + reading.digest());
                LockSupport.parkNanos(TELLING_NS);
            }
            exitCode = isTerminated ? FAULT : 0;
        } catch (final RuntimeException | Error e) {
            LOG.error("this member ends", e); // exiting leaves no thread that would say so
        } finally {
            System.exit(exitCode);
        }
    }

    private static ClusterMemberContext context(final String[] arguments) {
        final ClusterMemberContext context = new ClusterMemberContext().memberId(Integer.parseInt(arguments[0]))
            .members(MemberAddress.parse(arguments[1], 1))
            .directory(Path.of(arguments[2])).timeouts("patient".equals(System.getenv(TIMEOUTS)) ? Timeouts.PATIENT : Timeouts.DEFAULT)
            .logVersion(logVersion()).onTermination(() -> isTerminated = true)
            .network(SlowArchive.network().aeronDirectory(arguments[3]).secret(LossyNetwork.secret(Path.of(arguments[4]))))
            .service(new LedgerServiceContext().ledger(ledger()).snapshots(SNAPSHOTS)
                .checkpointIntervalNs(TimeUnit.MILLISECONDS.toNanos(500)))
            .journal(new JournalContext().durability(Durability.PROCESS).blockBytes(8 << 20).rollBytes(64 << 20).touchBytes(1 << 20));
        if (System.getenv(ON_DISK) != null) {
            context.durability(ClusterDurability.CLUSTER_DISK).service().ledger(ledgerWithHistory()).history(() -> new DiskHistory(
                new HistoryContext().directory(Path.of(arguments[2], "history")).segmentRows(1_024).filterBytes(16 << 20)));
        }
        return context;
    }

    private static int logVersion() {
        final String text = System.getenv(LOG_VERSION);
        if (text == null) {
            return ClusterMemberContext.LOG_VERSION;
        }
        final String[] numbers = text.split("\\.", -1);
        return SemanticVersion.compose(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]), Integer.parseInt(numbers[2]));
    }

    private static void listen(final PrintStream out) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                final String[] words = line.split(" ", -1);
                switch (words[0]) {
                    case READ -> {
                        read(words);
                        continue;
                    }
                    case "cut" -> LossyNetwork.cutOff(Boolean.parseBoolean(words[1]));
                    case "deaf" -> LossyNetwork.deaf(words[1]);
                    case "slow" -> SlowArchive.slow(Integer.parseInt(words[1]));
                    case "lose" -> LossyNetwork.lose(Integer.parseInt(words[1]));
                    case "spoil" -> LossyNetwork.spoil(Integer.parseInt(words[1]));
                    case "stage" -> SNAPSHOTS.stage(StagedStream.Stage.valueOf(words[1]));
                    case "snapshot" -> Await.until(line, running::requestSnapshot);
                    case "sees-all" -> Await.until(line, () -> running.leads() && running.absent().isEmpty());
                    case "held" -> SNAPSHOTS.awaitHeld();
                    case "written" -> Await.until(line, () -> running.snapshots() > 0 && !running.service().isWritingSnapshot());
                    default -> throw new IllegalArgumentException(line);
                }
                out.println(DONE + " " + line);
            }
        } catch (final IOException e) {
            // The other end is gone, which is an end, too.
        }
        isToEnd = true;
    }

    private static void read(final String[] words) {
        final MemberReader started = reader;
        if (started != null) {
            started.ask(words);
        }
    }
}
