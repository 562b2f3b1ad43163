package io.suanpan.backoffice.night;

import io.suanpan.backoffice.parts.Workers;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.input.file.FileStamp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Files of a channel's bill for one date.
 *
 * @param files    those that have come; none = that day has no bill
 * @param missing  first file that has not come; null = all have
 * @param isNoPart whether an operator has said that a part of the bill does not exist
 */
record DayBill(List<Path> files, Path missing, boolean isNoPart) {
    /** Ending of the empty file that says that a day has no bill. */
    static final String NONE = "none";

    /** Looks for the files. A directory stands for all files in it, once it has some and no download is under way. */
    static DayBill of(final Channel channel, final LocalDate date) throws IOException {
        final Set<Path> files = new LinkedHashSet<>();
        boolean isNoPart = false;
        Path missing = null;
        for (final DatedPath name : channel.bill()) {
            final Path path = name.of(date);
            final List<Path> own;
            try (
                Stream<Path> all = FileLookup.isDirectory(path)
                    ? Files.list(path).filter(file -> !file.getFileName().toString().startsWith("."))
                    : Stream.of(path).filter(FileLookup::exists)) {
                own = all.sorted().toList();
            }
            if (own.isEmpty() ? !FileLookup.exists(none(path))
                : own.stream().anyMatch(file -> !file.equals(path) && file.toString().endsWith(".part"))) {
                missing = Objects.requireNonNullElse(missing, path);
            }
            isNoPart |= own.isEmpty();
            own.stream().filter(file -> file.equals(path) || !file.toString().endsWith(".part")).forEach(files::add);
        }
        return new DayBill(List.copyOf(files), missing, isNoPart);
    }

    private static Path none(final Path bill) {
        return bill.resolveSibling(bill.getFileName() + "." + NONE);
    }

    /** Sizes and times, which show cheaply that nothing has changed. */
    String stamp() throws IOException {
        return joined(part -> FileStamp.of(files.get(part)));
    }

    String hash() throws IOException {
        return joined(part -> ChannelReconciliation.hash(files.get(part)));
    }

    /** The files without those that have the bytes of an earlier one, given their {@link #hash}. A repeated download leaves such copies. */
    List<Path> distinct(final String hash) {
        final List<String> hashes = List.of(hash.split("\\+", -1));
        return IntStream.range(0, files.size()).filter(i -> hashes.indexOf(hashes.get(i)) == i).mapToObj(files::get).toList();
    }

    /** One file has its own word, as in the results of earlier releases. */
    private String joined(final Workers.Work<String> word) throws IOException {
        final List<String> words = new ArrayList<>();
        Workers.run(files.size(), word, words::add);
        return words.isEmpty() ? NONE : String.join("+", words);
    }
}
