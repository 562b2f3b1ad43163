package io.suanpan.node.serve;

import io.suanpan.access.ActJournal;
import io.suanpan.http.HttpContext;
import io.suanpan.http.HttpDoor;
import io.suanpan.node.compose.StandbyNode;
import io.suanpan.node.events.EventLog;
import io.suanpan.node.events.EventWatch;
import io.suanpan.node.nights.NightsResource;
import io.suanpan.node.restore.BooksResource;
import io.suanpan.standalone.watch.WatchedNode;
import io.suanpan.tcp.TcpDoor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;

/** HTTP and TCP port of a running node, with the resources that every role has. A server and an embedded node share it. */
final class OpenPorts implements AutoCloseable {
    private final WatchedNode node;
    private final HttpContext http;
    private final TcpPort tcp;
    private final EventLog events;
    private final ActJournal acts;
    /** The TCP port reads this and outlives the node, so it must not refer to the node. */
    private final AtomicInteger port;

    private EventWatch watch;
    /** Null = the node has no TCP port. */
    private TcpDoor binary;
    private HttpDoor door;
    private StopNotice notice;

    /**
     * Adds the resources to the settings of the HTTP server, which already have those of the role.
     *
     * @param archive directory to which the node archives its journal; null = none
     */
    OpenPorts(final WatchedNode node, final HttpContext http, final TcpPort tcp, final Path archive) {
        this.node = node;
        this.http = http;
        this.tcp = tcp;
        this.events = new EventLog(node.data());
        this.acts = node instanceof StandbyNode ? null : new ActJournal(node);
        this.port = new AtomicInteger(http.port());
        NightsResource.offer(node, tcp::number, http);
        http.resource(BooksResource.PATH, new BooksResource(node, archive)).resource(EventLog.PATH, events);
    }

    /**
     * Opens both ports. Close this also after a failure.
     *
     * @param fault  cause of a stop, for the clients that wait for one; gives null after a clean stop
     * @param awayMs as {@link NodeRole#awayMs}
     */
    void open(final Supplier<Throwable> fault, final LongSupplier awayMs) throws IOException {
        Protection.look(http); // the first key may have come during a long recovery
        notice = new StopNotice(http, fault, awayMs);
        watch = new EventWatch(events, node.host(), http.keys(), http.version());
        binary = tcp.open(node, http, port::get);
        door = new HttpDoor(http, node);
        new ListeningAddress(http).open(door);
        port.set(door.port());
    }

    /** Number of the HTTP port. Any thread. */
    int port() {
        return port.get();
    }

    /** Address of the HTTP port for clients. */
    String url() {
        return new ListeningAddress(http).url(port());
    }

    EventLog events() {
        return events;
    }

    /** Whether a client has sent a command. */
    boolean hasClients() {
        return !door.durations().isEmpty() || (binary != null && !binary.durations().isEmpty());
    }

    /** Does the periodic work of the ports and of the node. Call it several times a second, from one thread. */
    void look() {
        Protection.look(http);
        if (acts != null) {
            acts.addChangesOf(http.keys());
        }
        node.look(door.overloaded() + (binary == null ? 0 : binary.refused()));
        watch.look();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(notice, door, binary, watch);
    }
}
