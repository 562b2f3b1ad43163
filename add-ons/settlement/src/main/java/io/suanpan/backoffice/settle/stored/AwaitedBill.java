package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.input.FileStamp;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.engine.file.FileLookup;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Note in which the end-of-day run of release 0.6.0 lists the bills that it has found missing or unreadable. That run names no plan, so
 * only this note lets a settlement pay by the books after it.
 */
public final class AwaitedBill {
    private static final String NOTE = ".awaited-bills";

    private AwaitedBill() {}

    /** Hash of the sizes and times of a bill's files. */
    private static String stamp(final Path path) throws IOException {
        final StringBuilder seen = new StringBuilder();
        try (Stream<Path> files = FileLookup.isDirectory(path) ? Files.list(path) : Stream.of(path)) {
            for (final Path file : files.filter(FileLookup::isRegularFile).sorted().toList()) {
                seen.append(file.getFileName()).append('/').append(FileStamp.of(file));
            }
        }
        return UUID.nameUUIDFromBytes(seen.toString().getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Returns true if the run has tried a date in vain, and would find the same bills now. A missing or damaged note gives false. */
    public static boolean isStillAwaited(final Plan plan, final LocalDate date) throws IOException {
        try {
            final List<String> lines = Files.readAllLines(plan.output().resolve(NOTE), StandardCharsets.ISO_8859_1);
            for (int i = 1; i < lines.size(); i++) {
                final String[] words = lines.get(i).split(" ", -1);
                final LocalDate billDate = LocalDate.parse(words[0]);
                if (!billDate.isAfter(date) && !stamp(Path.of(URI.create(words[2]))).equals(words[1])) {
                    return false;
                }
            }
            return lines.size() > 1 && !date.isAfter(LocalDate.parse(lines.get(0)));
        } catch (final NoSuchFileException | RuntimeException e) {
            return false;
        }
    }
}
