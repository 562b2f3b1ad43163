package io.suanpan.node.serve;

import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.host.BooksVerdict;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.metrics.ResultCounts;
import io.suanpan.history.DiskHistory;
import io.suanpan.http.HttpContext;
import io.suanpan.http.Meter;
import io.suanpan.journal.CommitStatus;
import io.suanpan.standalone.notes.Task;
import io.suanpan.standalone.notes.TaskNotes;
import io.suanpan.standalone.watch.DiskWatch;
import io.suanpan.standalone.watch.WatchedNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Metrics that standalone nodes, members and standbys have in common. Each method adds some to the HTTP server's settings. */
final class NodeMeters {
    private static final List<String> ROLES = List.of("standalone", "leader", "follower", "candidate", "standby");
    private static final double MS_IN_S = 1e3;
    private static final double NS_IN_S = 1e9;

    private final HttpContext http;

    NodeMeters(final HttpContext http) {
        this.http = http;
    }

    /**
     * Adds the metrics that every node has.
     *
     * @param snapshotMs time of the newest snapshot, milliseconds since 1970; null = this node takes none
     */
    void common(final WatchedNode node, final LongSupplier recoveryNs, final LongSupplier snapshotMs) throws IOException {
        role(node::role).results(node.status(), node.host().reads().results()).history(node::history);
        add(Meter.counter("suanpan_quick_orders_total", "New orders that the ledger has paid by its fast path.",
            () -> (double) node.host().progress().paidQuickly()));
        add(Meter.gauge("suanpan_account_names", "Names and owners of accounts. The size of the table accounts is their limit.",
            node.host()::accountNames));
        add(Meter.gauge("suanpan_day_cut_late_seconds", "Time since the oldest scheduled day-cut that is not made; 0 = there is none.",
            node::dayCutLateS));
        add(Meter.flag("suanpan_read_only", "1 while the node refuses payments, because a disk is almost full or another site may pay.",
            node::isReadOnly));
        add(Meter.flag("suanpan_books_closed", "1 while the books refuse payments after a restore.",
            () -> node.host().lineage().isClosed()));
        add(Meter.counters("suanpan_books_mismatches_total", "Clients that had to stop, because the books are foreign or have gone back.",
            samples -> Stream.of(BooksVerdict.values()).filter(BooksVerdict::stops)
                .forEach(verdict -> samples.add((double) node.host().booksCheck().count(verdict), verdict.text())),
            "reason"));
        add(Meter.gauge("suanpan_recovery_duration_seconds", "Time that the node needed to become ready; 0 = it is not yet.",
            () -> recoveryNs.getAsLong() / NS_IN_S));
        if (node.data() != null) {
            disk(node.data().toFile(), node.disk()).forEach(this::add);
            tasks(node.data(), snapshotMs);
            new FeedMeters(node.data(), node.status()::sequence).meters().forEach(this::add);
        }
    }

    private NodeMeters role(final Supplier<String> role) {
        return add(Meter.gauges("suanpan_role", "1 for the role that this node has now.", samples -> {
            final String now = role.get();
            ROLES.forEach(name -> samples.add(name.equals(now) ? 1 : 0, name));
        }, "role"));
    }

    /** Adds the results of the numbered commands, and of the reads that the node answers beside them. */
    private NodeMeters results(final SuanpanStatus status, final ResultCounts localReads) {
        add(Meter.counter("suanpan_orders_total", "Payments and captures that were done. One with several legs counts once.",
            () -> (double) status.results().orders()));
        add(Meter.counter("suanpan_legs_total", "Postings of these orders, fees included.", () -> (double) status.results().legs()));
        add(Meter.counters("suanpan_commands_total", "Commands that are no reads. Each leg of an entry counts.",
            samples -> count(false, status.results(), localReads, samples), "operation", "result"));
        return add(Meter.counters("suanpan_reads_total", "Reads.",
            samples -> count(true, status.results(), localReads, samples), "operation", "result"));
    }

    private static void count(final boolean reads, final ResultCounts numbered, final ResultCounts local, final Meter.Samples samples) {
        Stream.of(Operation.values()).filter(operation -> operation.isRead() == reads && !operation.isOfNodes()).forEach(operation -> {
            for (final ResultCode code : ResultCode.values()) {
                final long count = numbered.of(operation, code) + local.of(operation, code);
                if (count > 0 || code == ResultCode.OK) {
                    samples.add((double) count, operation.text(), code.text());
                }
            }
        });
    }

    NodeMeters ring(final int commands) {
        return add(Meter.gauge("suanpan_ring_size_commands", "Commands that the ring can have.", () -> commands));
    }

    NodeMeters commits(final CommitStatus commits, final long ringBytes) {
        add(Meter.histogram("suanpan_journal_force_duration_seconds", "Time to write a journal entry and sync it to disk (fsync).",
            commits.fsyncs()));
        add(Meter.gauge("suanpan_commit_ring_used_bytes", "Part of the commit ring that the journal's files do not have on disk yet.",
            commits::usedBytes));
        return add(Meter.gauge("suanpan_commit_ring_size_bytes", "Size of the commit ring.", () -> (double) ringBytes));
    }

    /** Adds the history. Its metrics are missing while the source gives null. */
    private NodeMeters history(final Supplier<RecordHistory> source) {
        history("suanpan_history_records", "Records in the history on disk.", source, DiskHistory::durable);
        history("suanpan_history_bytes", "Size of the history on disk.", source, DiskHistory::bytes);
        history("suanpan_history_behind_records", "Records that are not in the history yet.", source, DiskHistory::behind);
        history("suanpan_history_filter_bytes", "Heap that the filters of ids take.", source, DiskHistory::filterBytes);
        history("suanpan_history_lost_records", "Records that the history has lost.", source, DiskHistory::lost);
        history("suanpan_history_references_lost", "1 while searches by order number need a rebuilt history.", source,
            history -> history.lacksReferences() ? 1 : 0);
        history("suanpan_history_index_behind_records", "Records that wait for the index of old ids.", source,
            history -> history.indexStatus().behindRecords());
        history("suanpan_history_index_needed_bytes", "Size of the filters of old ids that new ids ask.", source,
            history -> history.indexStatus().neededBytes());
        history("suanpan_history_index_missing_bytes", "Size of those among these filters that are not wholly in memory.", source,
            history -> history.indexStatus().missingBytes());
        history("suanpan_history_index_room_bytes", "Memory that the node leaves to these filters and the page cache.", source,
            history -> history.indexStatus().roomBytes());
        history("suanpan_history_filters_asked_total", "Filters that searches for ids have asked.", source,
            history -> history.indexStatus().filtersAsked());
        history("suanpan_history_blocks_read_total", "Blocks that searches for ids have read, from the disk or a cache.", source,
            history -> history.indexStatus().blocksRead());
        return this;
    }

    private void history(
        final String name, final String help, final Supplier<RecordHistory> source, final ToLongFunction<DiskHistory> value) {
        final Consumer<Meter.Samples> values = samples -> {
            if (source.get() instanceof DiskHistory history) {
                samples.add((double) value.applyAsLong(history));
            }
        };
        add(name.endsWith("_total") ? Meter.counters(name, help, values) : Meter.gauges(name, help, values));
    }

    private NodeMeters tasks(final Path data, final LongSupplier snapshotMs) throws IOException {
        final TaskNotes notes = new TaskNotes(data);
        notes.prepare();
        final List<Task> tasks = List.of(Task.values());
        add(Meter.gauges("suanpan_task_last_success_timestamp_seconds", "Time of the last successful run; 0 = none.", samples -> {
            tasks.forEach(task -> samples.add(notes.succeededAtMs(task) / MS_IN_S, task.text()));
            if (snapshotMs != null) {
                samples.add(snapshotMs.getAsLong() / MS_IN_S, "snapshot");
            }
        }, "task"));
        return add(Meter.gauges("suanpan_task_failed", "1 if the last run has failed.",
            samples -> tasks.forEach(task -> samples.add(notes.hasFailed(task) ? 1 : 0, task.text())), "task"));
    }

    private NodeMeters add(final Meter meter) {
        http.meter(meter);
        return this;
    }

    private static List<Meter> disk(final File directory, final DiskWatch disk) {
        return List.of(Meter.gauge("suanpan_disk_free_bytes", "Free bytes on the disk of the data directory.", directory::getUsableSpace),
            Meter.gauge("suanpan_disk_size_bytes", "Size of the disk of the data directory.", directory::getTotalSpace),
            Meter.gauge("suanpan_disk_warn_bytes", "Free bytes below which the node warns.", disk.limits()::warnBytes),
            Meter.gauge("suanpan_disk_reserve_bytes", "Free bytes below which the node is read-only.", disk.limits()::reserveBytes),
            Meter.gauge("suanpan_disk_left_seconds", "Time until only the reserve is free, at the rate of the last ten minutes.",
                disk::leftS));
    }
}
