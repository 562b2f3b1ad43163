package io.suanpan.backoffice.export;

/** Output as a table: each member of a posting is a cell, and a line after the postings is one text. */
abstract class CellLines implements LineWriter {
    /** Text of the current line after the postings; null = the line is a posting. */
    StringBuilder trailer;

    @Override
    public final void startLine() {
        trailer = null;
    }

    @Override
    public final void startTrailer(final String name) {
        trailer = new StringBuilder(name);
    }

    @Override
    public final void text(final String name, final String value) {
        if (trailer == null) {
            cell(value);
        } else {
            trailer.append(' ').append(name).append('=').append(value == null ? "" : value);
        }
    }

    @Override
    public final void escaped(final String name, final String value) {
        text(name, value);
    }

    @Override
    public final void flag(final String name, final boolean value) {
        text(name, Boolean.toString(value));
    }

    /** Adds a cell with a text to the line of a posting; null = an empty one. */
    abstract void cell(String value);
}
