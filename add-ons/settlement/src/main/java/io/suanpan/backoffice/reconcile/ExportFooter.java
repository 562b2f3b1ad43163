package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.export.PostingLine;
import io.suanpan.engine.file.Sha256;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.InputFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/**
 * Footer of a CSV export, after its SHA-256 was found to match all bytes before it.
 *
 * @param bookDate book date as text; empty before the first day-cut
 * @param complete whether no later posting can belong to that date
 */
record ExportFooter(String bookDate, boolean complete) {
    private static final String PREFIX = "#footer ";
    private static final int MOST_BYTES = 1 << 12;
    private static final int BUFFER_BYTES = 1 << 16;

    static ExportFooter read(final Path file) throws IOException {
        final MessageDigest sha256 = Sha256.start();
        final String line = lastLine(file, sha256);
        if (!line.startsWith(PREFIX)) {
            throw new BadInputException(file + ": has no footer: it is not a CSV export, or it is incomplete" + PostingLine.IF_CHANGED);
        }
        final Map<String, String> members = new HashMap<>();
        for (final String member : line.strip().substring(PREFIX.length()).split(" ", -1)) {
            members.put(member.substring(0, Math.max(0, member.indexOf('='))), member.substring(member.indexOf('=') + 1));
        }
        if (!HexFormat.of().formatHex(sha256.digest()).equals(members.get("sha256"))) {
            throw new BadInputException(file + ": was changed: its SHA-256 differs from the one in its footer" + PostingLine.IF_CHANGED);
        }
        if (!members.containsKey("book_date")) {
            throw new BadInputException(file + ": is not an export of a book date");
        }
        return new ExportFooter(members.get("book_date"), Boolean.parseBoolean(members.get("complete")));
    }

    /** Last line of a file, with its line end and the empty lines behind it. All before it goes into the digest. */
    private static String lastLine(final Path file, final MessageDigest before) throws IOException {
        final byte[] tail = new byte[MOST_BYTES + BUFFER_BYTES];
        int length = 0;
        try (InputStream in = InputFile.openBytes(file)) {
            for (int read = 0; read >= 0; read = in.read(tail, length, tail.length - length)) {
                length += read;
                if (length > MOST_BYTES) {
                    before.update(tail, 0, length - MOST_BYTES);
                    System.arraycopy(tail, length - MOST_BYTES, tail, 0, MOST_BYTES);
                    length = MOST_BYTES;
                }
            }
        }
        int start = Math.max(0, length - 1);
        while (start > 0 && (tail[start] == '\n' || tail[start] == '\r')) {
            start--;
        }
        while (start > 0 && tail[start - 1] != '\n') {
            start--;
        }
        before.update(tail, 0, start);
        return new String(tail, start, length - start, StandardCharsets.UTF_8);
    }
}
