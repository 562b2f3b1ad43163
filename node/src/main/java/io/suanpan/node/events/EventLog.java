package io.suanpan.node.events;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.OwnerOnly;
import io.suanpan.http.HttpAnswer;
import io.suanpan.http.HttpResource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Newest events of each kind, in memory and in the file {@code events} of a data directory, and the resource that shows them. Many
 * events of one kind push out no others. A file that is lost, damaged or not writable never stops a node. Thread-safe.
 */
public final class EventLog implements HttpResource {
    /** Path of the resource. */
    public static final String PATH = "/v1/events";

    static final int OF_EACH_KIND = 50;

    private static final Logger LOG = LoggerFactory.getLogger(EventLog.class);
    private static final int MOST_OLD_LINES = 1_000;

    private final Path file;
    private final Map<String, Deque<Event>> kinds = new HashMap<>();
    /** Lines of the file that are no longer in memory; -1 = the file must be written anew. */
    private int oldLines = -1;
    private boolean hasFailed;

    /** Reads the events of a data directory; null = the node keeps nothing on disk. */
    public EventLog(final Path data) {
        file = data == null ? null : data.resolve("events");
        try {
            if (file != null && FileLookup.exists(file)) {
                new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().map(Event::read).filter(Objects::nonNull)
                    .forEach(this::remember);
            }
        } catch (final IOException | UncheckedIOException e) {
            LOG.warn("The console lacks earlier events, because {} cannot be read: {}", file, e.getMessage());
        }
    }

    /** Adds an event of the node that has just happened. */
    public void add(final String kind, final Map<String, String> details) {
        add(List.of(new Event(ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()), kind, details)));
    }

    /** Details of the newest event of a kind; empty = there is none. */
    public synchronized Map<String, String> last(final String kind) {
        return kinds.containsKey(kind) ? kinds.get(kind).getLast().details() : Map.of();
    }

    synchronized void add(final List<Event> events) {
        events.forEach(this::remember);
        if (file == null || events.isEmpty()) {
            return;
        }
        try {
            if (oldLines < 0 || oldLines > MOST_OLD_LINES) {
                final Path part = OwnerOnly.createFile(file.resolveSibling("events.part"));
                DurableFiles.publish(Files.write(part, all().stream().map(Event::json).toList()), file);
                oldLines = 0;
            } else {
                Files.write(file, events.stream().map(Event::json).toList(), StandardOpenOption.APPEND);
            }
            hasFailed = false;
        } catch (final IOException e) {
            oldLines = -1;
            if (!hasFailed) {
                LOG.warn("The console will lack events after a restart, because {} cannot be written: {}", file, e.getMessage());
            }
            hasFailed = true;
        }
    }

    private void remember(final Event event) {
        final Deque<Event> ofKind = kinds.computeIfAbsent(event.kind(), kind -> new ArrayDeque<>());
        ofKind.add(event);
        if (ofKind.size() > OF_EACH_KIND) {
            ofKind.remove();
            oldLines += oldLines < 0 ? 0 : 1;
        }
    }

    /** All events, oldest first. */
    synchronized List<Event> all() {
        return kinds.values().stream().flatMap(Deque::stream).sorted(Comparator.comparingLong(Event::timeNs)).toList();
    }

    @Override
    public HttpAnswer look() {
        final List<Event> events = all();
        return HttpAnswer.of(200, json -> {
            json.name("events").startArray();
            for (int i = events.size() - 1; i >= 0; i--) {
                json.literal(events.get(i).json());
            }
            json.endArray();
        });
    }
}
