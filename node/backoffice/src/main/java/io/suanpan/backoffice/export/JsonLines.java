package io.suanpan.backoffice.export;

import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;

/**
 * JSON output, one object per line, with the names and forms of the text format. Lines after the postings are objects
 * within an object.
 */
final class JsonLines implements LineWriter {
    private static final int BYTES_AT_ONCE = 8_192;

    private final OutputStream out;
    private final JsonBytes json = new JsonBytes(2 * BYTES_AT_ONCE);
    private boolean trailer;

    JsonLines(final OutputStream out) {
        this.out = out;
    }

    @Override
    public void startLine() {
        trailer = false;
        json.startObject();
    }

    @Override
    public void startTrailer(final String name) {
        trailer = true;
        json.startObject().name(name).startObject();
    }

    @Override
    public void text(final String name, final String value) {
        json.name(name).text(value);
    }

    @Override
    public void escaped(final String name, final String value) {
        json.name(name).escaped(value);
    }

    @Override
    public void plain(final String name, final long value) {
        json.name(name).plain(value);
    }

    @Override
    public void unsigned(final String name, final long value) {
        json.name(name).unsigned(value);
    }

    @Override
    public void sum(final String name, final BigInteger value) {
        json.name(name).sum(value);
    }

    @Override
    public void flag(final String name, final boolean value) {
        json.name(name).bool(value);
    }

    @Override
    public void endLine() throws IOException {
        if (trailer) {
            json.endObject();
        }
        json.endObject().newLine();
        if (json.length() >= BYTES_AT_ONCE) {
            write();
        }
    }

    @Override
    public void flush() throws IOException {
        write();
        out.flush();
    }

    private void write() throws IOException {
        out.write(json.bytes(), 0, json.length());
        json.clear();
    }
}
