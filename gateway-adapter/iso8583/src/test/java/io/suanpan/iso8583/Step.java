package io.suanpan.iso8583;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

/** Row of the conversation that another library has packed. Messages begin with their length; one byte is one character. */
record Step(String title, long balance, long available, String request, String response) {
    static final List<Step> ALL = read();

    static Step named(final String title) {
        return ALL.stream().filter(step -> step.title.equals(title)).findFirst().orElseThrow();
    }

    private static List<Step> read() {
        try {
            return Files.readAllLines(Path.of("src/test/resources/conversation.tsv")).stream().map(line -> line.split("\t", -1))
                .map(row -> new Step(row[0], Long.parseLong(row[1]), Long.parseLong(row[2]), message(row[3]), message(row[4]))).toList();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String message(final String cell) {
        return cell.equals("none") ? null : new String(Base64.getDecoder().decode(cell), StandardCharsets.ISO_8859_1);
    }
}
