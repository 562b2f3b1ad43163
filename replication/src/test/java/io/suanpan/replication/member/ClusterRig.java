package io.suanpan.replication.member;

import io.aeron.cluster.service.Cluster;
import io.suanpan.access.Keys;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.journal.JournalContext;
import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.backup.LogBackup;
import io.suanpan.replication.service.FaultHandler;
import io.suanpan.replication.service.LedgerServiceContext;
import io.suanpan.replication.state.SnapshotStream;
import io.suanpan.replication.state.StateStream;
import io.suanpan.replication.upkeep.UpkeepContext;
import io.suanpan.snapshot.format.Compression;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Members of one cluster in this process, on separate ports. */
final class ClusterRig implements AutoCloseable {
    private static final Timeouts TIMEOUTS = new Timeouts(ms(2_000), ms(100), ms(500), ms(50), ms(4_000), ms(3_000), ms(100), ms(20_000));
    private static final int ACCOUNTS = 1_000;
    private static final int TRANSFERS = 100_000;

    private final Path directory;
    private final List<MemberAddress> addresses;
    private final ClusterMember[] members;
    private final AtomicInteger held = new AtomicInteger(-1);
    private final AtomicInteger terminations = new AtomicInteger();
    private volatile int standing = -1;
    private final List<String> faults = Collections.synchronizedList(new ArrayList<>());
    private Keys keys = new Keys();
    private long checkpointIntervalNs;
    private boolean journals = true;
    private int answerQueueBytes = 16 << 20;
    private int oddMember = -1;
    /** By member. They survive its restart, like those on disk. */
    private final Map<Integer, MapHistory> histories = new ConcurrentHashMap<>();
    private boolean remembersAll;
    private Runnable whileLoading;
    private long keepForS;
    private int logVersion = ClusterMemberContext.LOG_VERSION;
    private SnapshotStream snapshots = new StateStream(Compression.LZ4);
    private Supplier<UpkeepContext> upkeep = UpkeepContext::new;
    private IntFunction<NetworkContext> network = id -> new NetworkContext();
    private final List<String> outOfReach = Collections.synchronizedList(new ArrayList<>());

    ClusterRig(final Path directory, final int count) {
        this.directory = directory;
        this.addresses = FreeAddresses.of(count);
        this.members = new ClusterMember[count];
    }

    ClusterRig keys(final Keys value) {
        keys = value;
        return this;
    }

    /** Runs on the service's thread of a member with a history, while the consensus module waits for the service's start. */
    void whileLoading(final Runnable value) {
        whileLoading = value;
    }

    int terminations() {
        return terminations.get();
    }

    ClusterRig withoutJournals() {
        journals = false;
        return this;
    }

    /** Without it there are none, so that sequences are the test's own. */
    ClusterRig withCheckpoints() {
        checkpointIntervalNs = ms(200);
        return this;
    }

    ClusterRig answerQueueBytes(final int bytes) {
        answerQueueBytes = bytes;
        return this;
    }

    ClusterRig snapshots(final SnapshotStream value) {
        snapshots = value;
        return this;
    }

    /** Sets the network of each member, by its id. */
    ClusterRig network(final IntFunction<NetworkContext> value) {
        network = value;
        return this;
    }

    ClusterRig upkeep(final Supplier<UpkeepContext> value) {
        upkeep = value;
        return this;
    }

    /** Members have a history, and few transfers in memory. */
    ClusterRig withHistory() {
        remembersAll = true;
        return this;
    }

    ClusterRig keepForS(final long value) {
        keepForS = value;
        return this;
    }

    ClusterRig logVersion(final int value) {
        logVersion = value;
        return this;
    }

    MapHistory history(final int id) {
        return histories.get(id);
    }

    /** A defect changes the state of one member, after its first command. */
    ClusterRig oddMember(final int id) {
        oddMember = id;
        return this;
    }

    /** One member applies nothing more, and answers reads all the same. */
    void hold(final int id) {
        held.set(id);
        await("member " + id + " held", () -> standing == id);
    }

    /** The member that was held goes on. */
    void release() {
        held.set(-1);
    }

    private int betweenMessages(final int id, final Ledger ledger) {
        if (id == oddMember && ledger.sequence() > 0) {
            ledger.rules(RulesVersion.V2);
        }
        while (held.get() == id) {
            standing = id;
            members[id].host().poll();
            LockSupport.parkNanos(1_000);
        }
        return 0;
    }

    private static long ms(final long milliseconds) {
        return TimeUnit.MILLISECONDS.toNanos(milliseconds);
    }

    List<MemberAddress> addresses() {
        return addresses;
    }

    ClusterRig startAll() {
        for (int id = 0; id < members.length; id++) {
            start(id);
        }
        return this;
    }

    void start(final int id) {
        members[id] = ClusterMember.launch(context(id));
    }

    void start(final int id, final BooleanSupplier mayConnect) {
        members[id] = ClusterMember.launch(context(id).mayConnect(mayConnect));
    }

    void startWith(final int id, final UnaryOperator<ClusterMemberContext> change) {
        members[id] = ClusterMember.launch(change.apply(context(id)));
    }

    ClusterMemberContext context(final int id) {
        final FaultHandler faultHandler = (where, cause) -> faults.add(id + ": " + where + ": " + cause);
        return new ClusterMemberContext().memberId(id).members(addresses).directory(memberDirectory(id)).timeouts(TIMEOUTS)
            .network(network.apply(id)).logVersion(logVersion).onTermination(terminations::incrementAndGet)
            .upkeep(upkeep.get()).onOutOfReach(fault -> outOfReach.add(fault.getMessage()))
            .service(new LedgerServiceContext().keys(keys).faultHandler(faultHandler).checkpointIntervalNs(checkpointIntervalNs)
                .answerQueueBytes(answerQueueBytes).snapshots(snapshots).betweenMessages(ledger -> betweenMessages(id, ledger))
                .history(remembersAll ? () -> openHistory(id) : null)
                .ledger(ledger()))
            .journal(!journals ? null : journal().durability(Durability.PROCESS));
    }

    private MapHistory openHistory(final int id) {
        if (whileLoading != null) {
            whileLoading.run();
        }
        return histories.computeIfAbsent(id, member -> new MapHistory());
    }

    private LedgerContext ledger() {
        final LedgerContext ledger = new LedgerContext().accounts(ACCOUNTS).transfers(TRANSFERS).holds(ACCOUNTS);
        if (remembersAll) {
            MapHistory.configure(ledger.keepForS(keepForS), 1);
        }
        return ledger;
    }

    /** A backup of these members, beside them. */
    LogBackup backup(final String key) {
        return LogBackup.launch(new BackupContext().members(addresses).directory(directory.resolve("backup"))
            .address(FreeAddresses.further(addresses)).key(key)
            .upkeep(upkeep.get()).queryIntervalNs(ms(200)));
    }

    /** Settings of a journal that stays small. */
    static JournalContext journal() {
        return new JournalContext().blockBytes(8 << 20).rollBytes(64 << 20).touchBytes(1 << 20);
    }

    Path memberDirectory(final int id) {
        return directory.resolve("member-" + id);
    }

    void stop(final int id) {
        release();
        members[id].close();
        members[id] = null;
    }

    ClusterMember member(final int id) {
        return members[id];
    }

    List<String> faults() {
        return faults;
    }

    /** Messages of members that cannot join any more. */
    List<String> outOfReach() {
        return outOfReach;
    }

    /** The member that leads, once there is one. */
    int awaitLeader() {
        await("a leader", () -> leader() >= 0);
        return leader();
    }

    private int leader() {
        for (int id = 0; id < members.length; id++) {
            if (members[id] != null && members[id].service().role() == Cluster.Role.LEADER) {
                return id;
            }
        }
        return -1;
    }

    /**
     * Waits until all running members have applied a sequence, and returns their common state. They must not differ.
     */
    LedgerProgress.Reading awaitEqual(final long sequence) {
        final LedgerProgress.Reading[] same = new LedgerProgress.Reading[1];
        await("sequence " + sequence + " everywhere", () -> {
            if (!faults.isEmpty()) {
                throw new AssertionError(faults.toString());
            }
            final List<LedgerProgress.Reading> readings = Arrays.stream(members).filter(Objects::nonNull)
                .map(member -> member.service().progress()).toList();
            same[0] = readings.get(0);
            return same[0].sequence() >= sequence && readings.stream().allMatch(reading -> reading.sequence() == same[0].sequence());
        });
        for (final ClusterMember member : members) {
            final LedgerProgress.Reading reading = member == null ? same[0] : member.service().progress();
            if (reading.sequence() == same[0].sequence() && reading.digest() != same[0].digest()) {
                throw new AssertionError(reading + " differs from " + same[0]);
            }
        }
        return same[0];
    }

    void takeSnapshot() {
        final ClusterMember leader = members[awaitLeader()];
        final long[] before = new long[members.length];
        for (int id = 0; id < members.length; id++) {
            before[id] = members[id] == null ? 0 : members[id].snapshots();
        }
        await("a snapshot to be asked for", leader::requestSnapshot);
        await("a snapshot everywhere", () -> {
            for (int id = 0; id < members.length; id++) {
                if (members[id] != null && members[id].snapshots() == before[id]) {
                    return false;
                }
            }
            return true;
        });
    }

    /** The sequences of the snapshots that members have started from. */
    List<Long> startedFrom() {
        final List<Long> sequences = new ArrayList<>();
        for (final ClusterMember member : members) {
            sequences.add(member.service().startedFrom());
        }
        return sequences;
    }

    /** Beginnings of the running members' logs. */
    List<Long> logStarts() {
        final List<Long> starts = new ArrayList<>();
        for (final ClusterMember member : members) {
            if (member != null) {
                starts.add(member.upkeep().logStart());
            }
        }
        return starts;
    }

    /** Whether all members have compared their digests at a sequence or later. */
    boolean hasCheckpointSince(final long sequence) {
        for (final ClusterMember member : members) {
            if (member != null && member.service().progress().checkpoint() < sequence) {
                return false;
            }
        }
        return true;
    }

    static void await(final String what, final BooleanSupplier condition) {
        Await.until(what, condition);
    }

    @Override
    public void close() {
        for (int id = 0; id < members.length; id++) {
            if (members[id] != null) {
                stop(id);
            }
        }
    }
}
