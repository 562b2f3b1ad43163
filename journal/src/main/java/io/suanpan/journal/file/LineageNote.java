package io.suanpan.journal.file;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.state.Lineage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * File that names the ledger to which a directory belongs: a journal, an archive, or the log of a cluster. The commands decide, and
 * the note only repeats them. So a missing or damaged note counts as none, and the node writes it again. A note that cannot
 * be read is an error, because it may name another ledger.
 */
public final class LineageNote {
    /** Name of the file. */
    public static final String NAME = "books";
    /** Directories with a note in the directory of a node: its journal, and its part of a cluster. */
    public static final List<String> PLACES = List.of("journal", "cluster");

    private static final Logger LOG = LoggerFactory.getLogger(LineageNote.class);
    private static final int MOST_BYTES = 256;
    private static final Pattern TEXT = Pattern.compile("identity=([0-9a-f]{16})\nepoch=(\\d{1,19})\nkept_sequence=(\\d{1,19})\n.*\n");

    private LineageNote() {}

    /** Reads the note of a directory; {@link Lineage#NONE} = it has none. A note has only identity, epoch and the kept sequence. */
    public static Lineage read(final Path directory) {
        try (InputStream in = Files.newInputStream(directory.resolve(NAME))) {
            final String text = new String(in.readNBytes(MOST_BYTES), StandardCharsets.US_ASCII);
            final Matcher values = TEXT.matcher(text);
            final Lineage lineage = !values.matches() ? Lineage.NONE : new Lineage(HexFormat.fromHexDigitsToLong(values.group(1)),
                Long.parseLong(values.group(2)), Long.parseLong(values.group(3)), 0, false);
            return text(lineage).equals(text) ? lineage : Lineage.NONE;
        } catch (final NoSuchFileException | NumberFormatException e) {
            return Lineage.NONE;
        } catch (final IOException e) {
            if (!FileLookup.isRegularFile(directory.resolve(NAME))) {
                return Lineage.NONE;
            }
            throw new UncheckedIOException("cannot read " + directory.resolve(NAME), e);
        }
    }

    /** Reads the first note in the directory of a node, a standby or a backup. */
    public static Lineage ofData(final Path data) {
        return PLACES.stream().map(place -> read(data.resolve(place))).filter(lineage -> !lineage.equals(Lineage.NONE)).findFirst()
            .orElse(Lineage.NONE);
    }

    /** Reason why the journal in the directory of a member or standby does not belong to its log; null = it may. */
    public static String foreignPart(final Path data) {
        final Path journal = data.resolve(PLACES.get(0));
        final String foreign = read(journal).foreignTo("the journal " + journal, read(data.resolve(PLACES.get(1))));
        return foreign == null ? null : foreign + ". Put this node's own journal back, or seed the directory again";
    }

    /** Writes the note of a directory that exists, if it is not up to date. A failure is only logged: a node must start on a full disk. */
    public static void write(final Path directory, final Lineage lineage) {
        try {
            if (FileLookup.isDirectory(directory) && !text(read(directory)).equals(text(lineage))) {
                DurableFiles.write(directory.resolve(NAME), text(lineage));
            }
        } catch (final IOException | UncheckedIOException e) {
            LOG.warn("Cannot write {}: {}", directory.resolve(NAME), e.toString());
        }
    }

    /** Writes all notes in the directory of a node, if its ledger has an identity. A replay of earlier epochs changes none. */
    public static void writeAll(final Path data, final Lineage lineage) {
        final Lineage noted = ofData(data);
        if (lineage.identity() != 0 && (noted.identity() != lineage.identity() || noted.epoch() <= lineage.epoch())) {
            PLACES.forEach(place -> write(data.resolve(place), lineage));
        }
    }

    private static String text(final Lineage lineage) {
        final String values = "identity=" + lineage.identityText() + "\nepoch=" + lineage.epoch() + "\nkept_sequence="
            + lineage.keptSequence() + '\n';
        final CRC32C checksum = new CRC32C();
        checksum.update(values.getBytes(StandardCharsets.US_ASCII));
        return values + "crc32c=" + Long.toHexString(checksum.getValue()) + '\n';
    }
}
