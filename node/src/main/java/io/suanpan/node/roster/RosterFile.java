package io.suanpan.node.roster;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.journal.file.MemberMark;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.settings.SettingsException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.function.BooleanSupplier;

/** File {@code cluster/roster} of a member. Only the owner of the directory writes it. */
public final class RosterFile {
    private final Path data;
    private final Path file;

    /** Names the file of a data directory. */
    public RosterFile(final Path data) {
        this.data = data;
        file = data.resolve(MemberMark.ROSTER);
    }

    /** Marks the directory as that of a member which has a log and has never voted. */
    public void markSeeded() {
        write(Roster.first(0, Roster.State.SEEDED, 0, List.of(), List.of()));
    }

    /**
     * Gives books that this member has fetched its list of members, unless they have one. Its settings may have an older list.
     *
     * @param isWhole tells whether they have all that this member can have acknowledged. Only then does it keep its votes
     */
    public void passTo(final Path fetched, final BooleanSupplier isWhole) throws IOException {
        final RosterFile next = new RosterFile(fetched);
        if (next.read() != null) {
            return;
        }
        final Roster own = read();
        if (own.votes() && isWhole.getAsBoolean() && new ClusterFiles(data).copyVotesTo(fetched)) {
            RestoreMark.remove(fetched);
            next.write(own);
        } else {
            next.write(own.fetched(new SecureRandom().nextLong()));
        }
    }

    /**
     * Refuses to take payments outside the cluster, because that would make a second ledger from the same books.
     *
     * @param cure what the operator does instead
     */
    public void refuseStandalone(final String cure) {
        final String refusal = MemberMark.refusal(data);
        if (refusal != null) {
            throw new SettingsException(refusal + cure, null);
        }
    }

    /** Reads the roster; null = there is none. */
    Roster read() throws IOException {
        if (!FileLookup.exists(file)) {
            return null;
        }
        final Roster roster = RosterCodec.roster(Files.readAllBytes(file));
        if (roster == null) {
            throw new IOException(file + ": is damaged, so this member does not know whether it may vote. Check the disk, empty the"
                + " member's directory, and seed it");
        }
        return roster;
    }

    /** Replaces the file, and returns when the new one is on disk. */
    void write(final Roster roster) {
        try {
            DurableFiles.write(file, RosterCodec.encode(roster));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }
}
