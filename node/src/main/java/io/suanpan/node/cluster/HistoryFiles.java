package io.suanpan.node.cluster;

import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * List of the files in a member's copy of its history, as the member sends it.
 *
 * @param member     id of the member
 * @param snapshot   log position of a snapshot; the copy is as new or newer
 * @param generation number that changes whenever the member renews the copy
 * @param files      all files
 */
record HistoryFiles(int member, long snapshot, long generation, List<HistoryFile> files) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]*(\\.[a-z]+)?");
    /** File with the list of the other files. */
    private static final String ROOT = "CURRENT";
    private static final int HEAD_BYTES = 256;
    private static final int FILE_BYTES = 160;

    /**
     * File of the history.
     *
     * @param name    name without a directory
     * @param bytes   length
     * @param written time of its last change, nanoseconds since 1970
     */
    record HistoryFile(String name, long bytes, long written) {
        /**
         * Whether its content never changes. This is so for files of records, which are nearly everything. Two such
         * files of one member with equal name, length and time have the same content.
         */
        boolean isFinal() {
            return name.endsWith(".sst");
        }
    }

    /** Whether a name can be that of a file in a history. Names with a path are refused. */
    static boolean isName(final String name) {
        return name != null && NAME.matcher(name).matches();
    }

    byte[] write() {
        final JsonBytes json = new JsonBytes(HEAD_BYTES + files.size() * FILE_BYTES);
        json.startObject().name("member").plain(member).name("snapshot").plain(snapshot)
            .name("generation").text(Long.toString(generation)).name("files").startArray();
        for (final HistoryFile file : files) {
            json.startObject().name("name").text(file.name).name("bytes").plain(file.bytes)
                .name("written").text(Long.toString(file.written)).endObject();
        }
        json.endArray().endObject().newLine();
        return Arrays.copyOf(json.bytes(), json.length());
    }

    /**
     * Reads a list that comes from another machine or from a file.
     *
     * @throws IOException if it is not a valid list
     */
    static HistoryFiles read(final byte[] json) throws IOException {
        final NodeJson list;
        try {
            list = NodeJson.read(new String(json, StandardCharsets.UTF_8));
        } catch (final IOException e) {
            throw new IOException("sent no list of files: " + e.getMessage(), e);
        }
        final List<HistoryFile> files = new ArrayList<>();
        for (final Map<String, String> row : list.rows()) {
            files.add(file(row));
        }
        if (files.stream().noneMatch(file -> file.name.equals(ROOT))) {
            throw new IOException("sent a list without the file " + ROOT);
        }
        final Map<String, String> head = list.values();
        return new HistoryFiles((int) number(head, "member"), number(head, "snapshot"), number(head, "generation"), files);
    }

    private static HistoryFile file(final Map<String, String> values) throws IOException {
        final HistoryFile file = new HistoryFile(values.get("name"), number(values, "bytes"), number(values, "written"));
        if (!isName(file.name) || file.bytes < 0) {
            throw new IOException("lists " + file.name + " with " + file.bytes + " bytes, which is no file of a history");
        }
        return file;
    }

    private static long number(final Map<String, String> values, final String name) throws IOException {
        try {
            return Long.parseLong(values.get(name));
        } catch (final NumberFormatException e) {
            throw new IOException("sent a list whose " + name + " is " + values.get(name) + ", not a number", e);
        }
    }
}
