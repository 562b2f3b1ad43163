package io.suanpan.node.roster;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.state.Lineage;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.replication.member.MemberParts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Name of the books in a member's directory, as {@link Standing#books} has it. The epoch belongs to it: a copy from before a restore has
 * the same identity, but can have commands that the cluster has lost.
 *
 * <p>An empty or seeded member may have a restore ahead of it in the log. So from its first majority until it has joined, it names no
 * epoch. It also notes the books of its leader, in case it is killed on the way.
 *
 * <p>A member can also miss the election that begins an epoch. So before it votes, it notes its companions: the directories that have its
 * books then. A companion reaches a later epoch only through their common log, because a restore makes new directories. One thread
 * changes it; any thread reads.
 */
final class OwnBooks {
    private static final String LEADERS = "books-of-leader";
    private static final String COMPANIONS = "companions";

    private final Path data;
    private final Path file;
    private final Path companionsFile;

    /** Their incarnations; empty after the member has joined. */
    private List<String> companions;
    private volatile String leaders;
    private volatile boolean isEpochOpen;

    OwnBooks(final Path data) throws IOException {
        this.data = data;
        file = data.resolve(MemberParts.CLUSTER).resolve(LEADERS);
        companionsFile = file.resolveSibling(COMPANIONS);
        final String text = read(file);
        leaders = isWhole(text) ? text : "";
        companions = read(companionsFile).lines().toList();
    }

    private static String read(final Path path) throws IOException {
        return FileLookup.exists(path) ? Files.readString(path, StandardCharsets.ISO_8859_1) : "";
    }

    private static boolean isWhole(final String name) {
        return name.matches("[0-9a-f]{16}/[0-9]{1,19}");
    }

    String name() {
        final String name = wholeName();
        return isEpochOpen ? identity(name) : name;
    }

    private String wholeName() {
        final Lineage noted = LineageNote.ofData(data);
        final String name = noted.identity() == 0 ? "" : noted.identityText() + '/' + noted.epoch();
        return isAhead(leaders, name) ? leaders : name;
    }

    private static String identity(final String name) {
        return name.substring(0, name.indexOf('/') + 1);
    }

    private static boolean isAhead(final String name, final String other) {
        return !name.isEmpty()
            && (other.isEmpty() || (name.startsWith(identity(other)) && Long.compareUnsigned(epoch(name), epoch(other)) > 0));
    }

    private static long epoch(final String name) {
        return Long.parseUnsignedLong(name.substring(name.indexOf('/') + 1));
    }

    /** Takes the answers by which a member gets its vote, before that is on disk. Whoever admits it has compared their books. */
    void onAdmitted(final Standing self, final Map<Integer, Standing> others) {
        final List<Standing> known = Stream.concat(Stream.of(self), others.values().stream().filter(other -> other.admits(self.roster())))
            .filter(Standing::knowsBooks).toList();
        noteCompanions(others.values().stream()
            .filter(other -> other.admits(self.roster())
                || (!other.books().isEmpty() && known.stream().anyMatch(one -> !one.hasOtherBooksThan(other))))
            .map(OwnBooks::incarnation).toList());
        follow(others);
    }

    /** Takes the epoch of a companion that has gone ahead. */
    void follow(final Map<Integer, Standing> others) {
        for (final Standing other : others.values()) {
            if (companions.contains(incarnation(other))) {
                noteIfAhead(other.books());
            }
        }
    }

    private static String incarnation(final Standing standing) {
        return Long.toString(standing.roster().incarnation());
    }

    /** Takes the answers by which a voter shares the books of a majority. */
    void onShared(final Standing self, final Map<Integer, Standing> others) {
        if (!self.hasJoined() && (self.books().isEmpty() || RestoreMark.exists(data))) {
            isEpochOpen = true;
        }
        if (!isEpochOpen) {
            if (self.hasJoined() && others.values().stream().anyMatch(other -> other.hasJoined() && other.books().equals(self.books()))) {
                noteCompanions(List.of());
            }
            return;
        }
        for (final Standing other : others.values()) {
            if (other.place() == Standing.Place.LEADER) {
                noteIfAhead(other.books());
            }
        }
        // The leader knows the epoch of its term when it has applied the term's beginning, which removes the mark.
        isEpochOpen = !self.hasJoined() || RestoreMark.exists(data) || others.values().stream()
            .anyMatch(other -> other.place() == Standing.Place.LEADER && !other.books().equals(wholeName()));
    }

    private void noteIfAhead(final String name) {
        if (isWhole(name) && isAhead(name, wholeName())) {
            write(file, name);
            leaders = name;
        }
    }

    private void noteCompanions(final List<String> incarnations) {
        if (!incarnations.equals(companions)) {
            write(companionsFile, String.join("\n", incarnations));
            companions = incarnations;
        }
    }

    private static void write(final Path path, final String text) {
        try {
            DurableFiles.write(path, text);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + path, e);
        }
    }
}
