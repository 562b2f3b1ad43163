package io.suanpan.backoffice.export;

import java.io.IOException;
import java.math.BigInteger;

/** Receiver of the lines of an export, member by member; implementations give them a format. Single thread. */
interface LineWriter {
    /** Begins the line of a posting. Its members come in the order of {@link PostingLine#COLUMNS}. */
    void startLine() throws IOException;

    /** Begins a line after the postings. */
    void startTrailer(String name) throws IOException;

    /** Writes a text that needs no escaping; null = no value. */
    void text(String name, String value) throws IOException;

    /** Writes any text; null = no value. */
    void escaped(String name, String value) throws IOException;

    /** Writes a user's text that is meant for people, such as a name; null = none. */
    default void label(final String name, final String value) throws IOException {
        escaped(name, value);
    }

    /** Writes a signed number. */
    void plain(String name, long value) throws IOException;

    /** Writes an unsigned number. */
    void unsigned(String name, long value) throws IOException;

    /** Writes a sum. */
    void sum(String name, BigInteger value) throws IOException;

    /** Writes true or false. */
    void flag(String name, boolean value) throws IOException;

    /** Ends the line. */
    void endLine() throws IOException;

    /** Flushes the lines to the output. */
    void flush() throws IOException;
}
