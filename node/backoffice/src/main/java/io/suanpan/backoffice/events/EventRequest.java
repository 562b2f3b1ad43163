package io.suanpan.backoffice.events;

import io.suanpan.text.JsonBytes;

/** Commands that have caused an event, with all that a restore needs to apply them again. */
public final class EventRequest {
    private final EntryCommands entry;
    private final int first;
    private final int count;

    EventRequest(final EntryCommands entry, final int first, final int count) {
        this.entry = entry;
        this.first = first;
        this.count = count;
    }

    /** Sequence of the first change in its chain. On the thread that writes the requests. */
    public long chain() {
        return entry.chain(first);
    }

    /** Writes it as an object. One thread must write all requests of a journal entry. */
    public void write(final JsonBytes json) {
        entry.write(first, count, json);
    }
}
