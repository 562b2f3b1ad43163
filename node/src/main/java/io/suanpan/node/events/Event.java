package io.suanpan.node.events;

import io.suanpan.node.cluster.NodeJson;
import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/**
 * Event of a node.
 *
 * @param timeNs  nanoseconds since 1970
 * @param kind    name in the API
 * @param details further members in the API, all as text. An event of the journal has a {@code sequence}
 */
record Event(long timeNs, String kind, Map<String, String> details) {
    private static final int BYTES = 256;

    /** Reads a line of {@link #json}; null = it is none. */
    static Event read(final String line) {
        try {
            final Map<String, String> values = new TreeMap<>(NodeJson.read(line).values());
            final String kind = values.remove("kind");
            return kind == null ? null : new Event(Long.parseLong(values.remove("timestamp")), kind, values);
        } catch (final IOException | NumberFormatException e) {
            return null;
        }
    }

    String json() {
        final JsonBytes json = new JsonBytes(BYTES).startObject().name("timestamp").text(Long.toString(timeNs)).name("kind").escaped(kind);
        new TreeMap<>(details).forEach((name, value) -> json.name(name).escaped(value));
        return json.endObject().toString();
    }
}
