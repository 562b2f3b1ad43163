package io.suanpan.journal.retention;

import io.suanpan.journal.archive.ArchiveCheck;
import io.suanpan.journal.archive.ArchivedFile;
import io.suanpan.journal.entry.EntryLayout;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.StoreHeader;
import io.suanpan.journal.queue.QueueMetadata;
import io.suanpan.journal.queue.QueueRewrite;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Deletes complete old files of a journal that are not needed, oldest first. A plan decides which files to delete; each
 * new plan decides again. Touches nothing else in the directory.
 *
 * <pre>{@code
 * JournalRetention retention = new JournalRetention(directory, rules).archive(isArchived);
 * RetentionPlan plan = retention.plan(oldestSnapshotSequence, nowNs);
 * retention.delete(plan);
 * }</pre>
 */
public final class JournalRetention {
    /** Newest files that are never judged: the one that is written, and the one before, which may not be synced yet. */
    private static final int IN_USE = 2;

    private final Path directory;
    private final RetentionRules rules;
    private final Consumer<Path> removal;
    /** Sizes of closed files, so that later plans need not open them. */
    private final Map<Path, Long> closedBytes = new HashMap<>();
    /** Null = there is no archive. */
    private Predicate<Path> archived;
    private boolean force;
    private long readUpTo = Long.MAX_VALUE;

    /**
     * Prepares a retention.
     *
     * @param directory directory of the queue
     * @param rules     retention rules
     */
    public JournalRetention(final Path directory, final RetentionRules rules) {
        this(directory, rules, file -> QueueRewrite.drop(file, false));
    }

    /** Lets tests interrupt the deletion. */
    JournalRetention(final Path directory, final RetentionRules rules, final Consumer<Path> removal) {
        this.directory = directory;
        this.rules = rules;
        this.removal = removal;
    }

    /**
     * Sets the check for archived files. No file is deleted before it was archived.
     *
     * @param isArchived whether the archive has the complete file on disk
     */
    public JournalRetention archive(final Predicate<Path> isArchived) {
        archived = isArchived;
        return this;
    }

    /** Sets the directories of the archive. Each file is compared with its copy there. None = there is no archive. */
    public JournalRetention archives(final List<Path> directories) {
        final ArchiveCheck check = new ArchiveCheck(null);
        final Predicate<Path> isArchived = file -> directories.stream()
            .anyMatch(directory -> check.holds(new ArchivedFile(file.getFileName().toString(), directory), file));
        return directories.isEmpty() ? this : archive(isArchived);
    }

    /** Keeps the commands after a sequence for feeds. */
    public JournalRetention readUpTo(final long sequence) {
        readUpTo = sequence;
        return this;
    }

    /** Allows deleting files that are too young, not archived yet, or needed by a feed. Files that a snapshot needs always stay. */
    public JournalRetention force() {
        force = true;
        return this;
    }

    /**
     * Decides. Reads the beginnings of the files and changes nothing.
     *
     * @param floor sequence of the oldest snapshot that is kept; 0 = there is none, so that every file is needed
     * @param nowNs nanoseconds since 1970
     * @return every file with its verdict
     */
    public RetentionPlan plan(final long floor, final long nowNs) {
        return plan(floor, nowNs, true);
    }

    private RetentionPlan plan(final long floor, final long nowNs, final boolean judgesAll) {
        final List<JournalFile> files = JournalFile.list(directory);
        final List<RetentionPlan.Judged> judged = new ArrayList<>();
        final int beyond = countBeyond(files);
        boolean kept = false;
        for (int i = 0; i < files.size() && (judgesAll || !kept); i++) {
            final JournalFile file = files.get(i);
            final JournalFile next = i + 1 < files.size() ? files.get(i + 1) : null;
            final long last = next == null ? 0 : Math.max(0, next.firstSequence() - 1);
            final Verdict verdict = files.size() - i <= IN_USE ? Verdict.IN_USE : verdict(file, next, kept, floor, i < beyond, nowNs);
            judged.add(new RetentionPlan.Judged(file.path(), file.firstSequence(), last, usedBytes(file), verdict));
            kept |= verdict != Verdict.DELETE;
        }
        return new RetentionPlan(judged);
    }

    /** As {@link #plan(long, long)}, but the plan ends with the first file that stays. */
    public RetentionPlan planOldest(final long floor, final long nowNs) {
        return plan(floor, nowNs, false);
    }

    /**
     * Returns true if the files that were begun after a snapshot have used its share of the wanted size or age. Without another
     * snapshot, the journal would then outgrow the rules. Any thread.
     *
     * @param snapshots number of snapshots that are kept
     */
    public boolean wantsSnapshotAfter(final long sequence, final int snapshots, final long nowNs) {
        final List<JournalFile> files = JournalFile.list(directory);
        final List<JournalFile> later = files.stream().skip(JournalFile.indexOf(files, sequence + 1) + 1L).toList();
        return !later.isEmpty() && (isBeyond(snapshots * later.stream().mapToLong(JournalRetention::usedBytes).sum())
            || isOld(snapshots * TimeUnit.NANOSECONDS.toSeconds(nowNs - later.get(0).timestampBefore())));
    }

    /** Counts the oldest files that are beyond the wanted size. */
    private int countBeyond(final List<JournalFile> files) {
        long bytes = 0;
        for (int i = files.size() - 1; i >= 0 && rules.keepBytes() > 0; i--) {
            final JournalFile file = files.get(i);
            bytes += files.size() - i <= IN_USE ? usedBytes(file) : closedBytes.computeIfAbsent(file.path(), path -> usedBytes(file));
            if (isBeyond(bytes)) {
                return i + 1;
            }
        }
        return 0;
    }

    /** A file that was closed early has the size of a whole block, but takes only the space of its entries. */
    private static long usedBytes(final JournalFile file) {
        return Math.min(file.bytes() - EntryLayout.MAX_BYTES, StoreHeader.writePosition(file.path())) + EntryLayout.MAX_BYTES;
    }

    private Verdict verdict(final JournalFile file, final JournalFile next, final boolean kept, final long floor,
        final boolean isBeyond, final long nowNs) {
        if (file.firstSequence() == JournalFile.UNKNOWN || next.firstSequence() == JournalFile.UNKNOWN) {
            return Verdict.UNREADABLE;
        }
        if (kept) {
            return Verdict.BEHIND_KEPT;
        }
        if (next.firstSequence() - 1 > floor) {
            return Verdict.NEEDED;
        }
        final long ageS = TimeUnit.NANOSECONDS.toSeconds(nowNs - next.timestampBefore());
        if (!isOld(ageS) && !isBeyond) {
            return Verdict.WANTED;
        }
        if (force) {
            return Verdict.DELETE;
        }
        if (next.firstSequence() - 1 > readUpTo) {
            return Verdict.UNREAD;
        }
        if (archived != null) {
            return archived.test(file.path()) ? Verdict.DELETE : Verdict.NOT_ARCHIVED;
        }
        return ageS < rules.mustKeepForS() ? Verdict.TOO_YOUNG : Verdict.DELETE;
    }

    private boolean isOld(final long ageS) {
        return rules.keepForS() > 0 && ageS > rules.keepForS();
    }

    private boolean isBeyond(final long bytesFromHere) {
        return rules.keepBytes() > 0 && bytesFromHere > rules.keepBytes();
    }

    /**
     * Deletes the files of a plan, oldest first. Each deletion is on disk before the next: a crash leaves a shorter
     * journal without a gap.
     *
     * @param plan plan of this retention
     */
    public void delete(final RetentionPlan plan) {
        int next = 0;
        for (final RetentionPlan.Judged file : plan.deleted()) {
            removal.accept(file.file());
            closedBytes.remove(file.file());
            QueueMetadata.onDeletedBefore(plan.files().get(++next).file());
        }
    }
}
