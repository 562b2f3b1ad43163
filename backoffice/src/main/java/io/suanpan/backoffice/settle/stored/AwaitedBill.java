package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.input.FileStamp;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.engine.file.DurableFiles;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * File or directory of a bill that the end-of-day run has found missing or unreadable. The run lists them in the output directory of a
 * plan, because a plan without {@code missing-bill} pays by the books only while these stay as they are.
 *
 * @param stamp hash of the sizes and times that the run has seen
 */
public record AwaitedBill(LocalDate date, Path path, String stamp) {
    private static final String NOTE = ".awaited-bills";

    /** Looks at a bill. */
    public static AwaitedBill look(final LocalDate date, final Path path) throws IOException {
        final StringBuilder seen = new StringBuilder();
        try (Stream<Path> files = Files.isDirectory(path) ? Files.list(path) : Stream.of(path)) {
            for (final Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                seen.append(file.getFileName()).append('/').append(FileStamp.of(file));
            }
        }
        return new AwaitedBill(date, path, UUID.nameUUIDFromBytes(seen.toString().getBytes(StandardCharsets.UTF_8)).toString());
    }

    /** Notes the bills that keep the run from reconciling the dates up to {@code last}. */
    public static void note(final Plan plan, final LocalDate last, final List<AwaitedBill> bills) throws IOException {
        final Path note = plan.output().resolve(NOTE);
        if (bills.isEmpty()) {
            Files.deleteIfExists(note);
            return;
        }
        final List<String> lines = new ArrayList<>(List.of(last.toString()));
        bills.forEach(bill -> lines.add(bill.date + " " + bill.stamp + " " + bill.path.toUri().toASCIIString()));
        DurableFiles.createDirectories(plan.output());
        DurableFiles.write(note, String.join("\n", lines) + '\n');
    }

    /** Returns true if the run has tried a date in vain, and would find the same bills now. A missing or damaged note gives false. */
    public static boolean isStillAwaited(final Plan plan, final LocalDate date) throws IOException {
        try {
            final List<String> lines = Files.readAllLines(plan.output().resolve(NOTE), StandardCharsets.ISO_8859_1);
            for (int i = 1; i < lines.size(); i++) {
                final String[] words = lines.get(i).split(" ", -1);
                final LocalDate billDate = LocalDate.parse(words[0]);
                if (!billDate.isAfter(date) && !look(billDate, Path.of(URI.create(words[2]))).stamp.equals(words[1])) {
                    return false;
                }
            }
            return lines.size() > 1 && !date.isAfter(LocalDate.parse(lines.get(0)));
        } catch (final NoSuchFileException | RuntimeException e) {
            return false;
        }
    }
}
