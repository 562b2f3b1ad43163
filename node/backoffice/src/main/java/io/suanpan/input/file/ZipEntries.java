package io.suanpan.input.file;

import io.suanpan.engine.file.FileLookup;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Finds the one file of a ZIP archive that is meant, among folders and the files that Windows, macOS and Alipay add. */
final class ZipEntries {
    private static final Pattern ADDED = Pattern.compile("(.*/)?(__MACOSX/.*|\\.[^/]*|thumbs\\.db|desktop\\.ini)|.*/",
        Pattern.CASE_INSENSITIVE);
    private static final Pattern OVERVIEW = Pattern.compile("汇总[^/]*$");
    private static final Pattern FOREIGN_BYTES = Pattern.compile("\\p{ASCII}*+[\\x80-\\xff][\\x00-\\xff]*");
    private static final int MOST_LISTED = 5;

    private ZipEntries() {}

    /** Opens an archive. Names stay bytes: they only choose a file, so one in another charset does no harm. */
    static ZipFile open(final Path file) throws IOException {
        try {
            return new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1);
        } catch (final ZipException e) {
            final String why = String.valueOf(e.getMessage());
            if (why.contains("encrypted") || why.contains("compression method")) {
                throw new BadInputException(file + ": has a password or an unusual compression; unpack it first");
            }
            throw new BadInputException(file + ": is not a complete ZIP archive: " + why + "; download it again");
        }
    }

    static ZipEntry choose(final Path file, final ZipFile zip, final Charset charset, final String extension) {
        if (zip.getEntry("[Content_Types].xml") != null || zip.getEntry("mimetype") != null) {
            throw new BadInputException(file + ": is a document of a spreadsheet or office program; use the original file, or save it as "
                + extension.toUpperCase(Locale.ROOT));
        }
        final List<? extends ZipEntry> files = files(file, zip, charset);
        final List<? extends ZipEntry> fitting = files.size() == 1 ? files
            : files.stream().filter(entry -> name(entry, charset).toLowerCase(Locale.ROOT).endsWith("." + extension)).toList();
        if (fitting.size() != 1) {
            throw new BadInputException(file + ": must contain exactly one " + extension.toUpperCase(Locale.ROOT)
                + " file, not counting overviews; contains "
                + files.stream().limit(MOST_LISTED).map(entry -> name(entry, charset)).toList()
                + (files.isEmpty() ? "" : ". Unpack it, and name the right file"));
        }
        return fitting.get(0);
    }

    /** Files of an archive in the order of their names, without those that were added. */
    private static List<? extends ZipEntry> files(final Path file, final ZipFile zip, final Charset charset) {
        try {
            Unpacked.requireSize(file.toString(),
                zip.stream().mapToLong(entry -> Math.min(entry.getSize(), InputLimits.UNPACKED_BYTES + 1)).sum(),
                file.toFile().length());
            return zip.stream().filter(entry -> !ADDED.matcher(name(entry, charset)).matches() && !isOverview(entry))
                .sorted(Comparator.comparing(ZipEntry::getName)).toList();
        } catch (final IllegalArgumentException e) {
            throw new BadInputException(file + ": is damaged: a name or comment in it is not valid; download it again");
        }
    }

    /** Alipay writes names in GBK, and other tools pack them again in UTF-8 without saying so. */
    private static boolean isOverview(final ZipEntry entry) {
        return OVERVIEW.matcher(name(entry, InputFile.CHINESE)).find() || OVERVIEW.matcher(name(entry, StandardCharsets.UTF_8)).find();
    }

    /** Names of the files in an archive, as its entries have them; empty = this is no archive, or no regular file. */
    static List<String> names(final Path file, final Charset charset) throws IOException {
        if (!FileLookup.isRegularFile(file) || !Files.isReadable(file)) {
            return List.of();
        }
        try (InputStream in = Files.newInputStream(file)) {
            if (!Unpacked.isZip(new String(in.readNBytes(Integer.BYTES), StandardCharsets.ISO_8859_1))) {
                return List.of();
            }
        }
        try (ZipFile zip = open(file)) {
            return files(file, zip, charset).stream().map(ZipEntry::getName).toList();
        } catch (final IOException e) {
            throw new BadInputException(file + ": is not a complete ZIP archive; download it again");
        }
    }

    /** Name of an entry: in UTF-8 if the archive says so, which the JDK has then decoded, or else in the stated charset. */
    static String name(final ZipEntry entry, final Charset stated) {
        final String name = entry.getName();
        return (FOREIGN_BYTES.matcher(name).matches() ? new String(name.getBytes(StandardCharsets.ISO_8859_1), stated) : name)
            .replace('\\', '/');
    }
}
