package io.suanpan.node.cluster;

import io.suanpan.engine.background.BytePace;
import io.suanpan.node.cluster.HistoryFiles.HistoryFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the history of a cluster over HTTP, in small steps. It fetches only missing
 * files. If a member renews its history meanwhile, it continues with the new one. It checks what arrives, and turns to
 * another member if that is damaged. Single thread.
 */
public final class HistoryFetch {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryFetch.class);
    private static final Duration ATTEMPT = Duration.ofSeconds(10);
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);
    /**
     * Time to wait for the member from which the files here come. The files of other members are different, so another
     * member means to start again.
     */
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(1);
    /** An obstacle is reported after this part of the time. A member renews its copy a moment after its snapshot. */
    private static final int TOLD_AFTER = 6;
    private static final double MIB = 1 << 20;
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    private final NodeClient client = new NodeClient();
    private final List<URI> nodes;
    private final long patienceNs;
    private final HistoryPart part;
    /** Last damage in the files of each member, by its id. */
    private final Map<Integer, Damage> damages = new HashMap<>();
    /**
     * Log position of the snapshot to which the complete copy belongs; -1 = there is no copy; the largest value = the
     * cluster has no history.
     */
    private long present;
    /** Member from which the files here come; -1 = none. */
    private int member;
    private long answeredNs = System.nanoTime();
    private long askAgainNs = answeredNs;
    private long stuckNs;
    private URI source;
    private HistoryFiles list;
    private int next;
    private long bytes;
    private BytePace pace = new BytePace(BytePace.UNLIMITED);
    private String obstacle;
    private String summary;

    private record Damage(String reason, long foundNs) {}

    /**
     * Creates a fetch, or continues one that was interrupted.
     *
     * @param nodes     HTTP addresses of the members
     * @param directory directory for the history
     * @throws UncheckedIOException if the directory cannot be read
     */
    public HistoryFetch(final List<URI> nodes, final Path directory) {
        this(nodes, directory, PATIENCE_NS);
    }

    HistoryFetch(final List<URI> nodes, final Path directory, final long patienceNs) {
        this.nodes = List.copyOf(nodes);
        this.patienceNs = patienceNs;
        try {
            part = new HistoryPart(directory);
            final HistoryFiles whole = part.whole();
            final HistoryFiles begun = part.begun();
            present = whole == null ? -1 : whole.snapshot();
            member = begun != null ? begun.member() : whole != null ? whole.member() : -1;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read the history in " + directory, e);
        }
    }

    /** Limits the rate. */
    public HistoryFetch pace(final BytePace value) {
        pace = value;
        return this;
    }

    /**
     * Fetches for a limited time.
     *
     * @param snapshot log position of the snapshot to which the history must belong
     * @param forNs    time after which no further step begins
     * @return whether the directory has a complete history that is not older than the snapshot
     * @throws UncheckedIOException if the directory cannot be written
     */
    public boolean run(final long snapshot, final long forNs) {
        final long startNs = System.nanoTime();
        boolean done = poll(snapshot);
        while (!done && source != null && System.nanoTime() - startNs < forNs) {
            done = poll(snapshot);
        }
        return done;
    }

    /** Does the next step. */
    boolean poll(final long snapshot) {
        try {
            if (present >= snapshot) {
                return true;
            }
            if (source != null) {
                fetch();
            } else if (System.nanoTime() - askAgainNs >= 0) {
                final long startNs = System.nanoTime();
                choose(snapshot);
                final long endNs = System.nanoTime();
                // so members that hang cost the caller a third of its time at most
                askAgainNs = endNs + Math.min(PAUSE_NS, patienceNs) + 2 * (endNs - startNs);
            }
            return present >= snapshot;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write the history: " + e.getMessage(), e);
        }
    }

    /** Asks all members, and chooses the one from which the files here come. One that has sent damage is the last choice. */
    private void choose(final long snapshot) throws IOException {
        final List<CompletableFuture<HttpResponse<byte[]>>> answers = nodes.stream()
            .map(node -> client.getBytes(node, HistoryCopy.PATH, ATTEMPT)).toList();
        final List<String> reasons = new ArrayList<>();
        URI chosen = null;
        HistoryFiles files = null;
        for (int i = 0; i < nodes.size(); i++) {
            try {
                final HistoryFiles found = read(answers.get(i).join(), snapshot);
                final Damage damage = damages.get(found.member());
                if (damage != null && System.nanoTime() - damage.foundNs() < patienceNs) {
                    reasons.add(damage.reason());
                } else if (files == null || isBetter(found.member(), files.member())) {
                    chosen = nodes.get(i);
                    files = found;
                }
            } catch (final CompletionException e) {
                reasons.add(nodes.get(i) + " " + NodeClient.complaint(e));
            } catch (final IOException e) {
                reasons.add(nodes.get(i) + " " + e.getMessage());
            }
        }
        if (present == Long.MAX_VALUE) {
            return;
        }
        if (files != null && files.member() != member && member >= 0 && !damages.containsKey(member)
            && System.nanoTime() - answeredNs < patienceNs) {
            reasons.add("waiting for member " + member + ", which has the rest of the files that are here");
            files = null;
        }
        if (files == null) {
            stop(String.join("; ", reasons));
        } else {
            begin(chosen, files);
        }
    }

    private boolean isBetter(final int one, final int other) {
        final Damage own = damages.get(one);
        final Damage others = damages.get(other);
        return others == null ? own == null && one == member : own == null || own.foundNs() - others.foundNs() < 0;
    }

    /** Reads the list in a member's answer. Throws the reason if there is no usable list. */
    private HistoryFiles read(final HttpResponse<byte[]> answer, final long snapshot) throws IOException {
        switch (answer.statusCode()) {
            case OK -> {
                final HistoryFiles files = HistoryFiles.read(answer.body());
                if (files.snapshot() >= snapshot) {
                    return files;
                }
            }
            case HistoryCopy.OFF -> present = Long.MAX_VALUE;
            case NOT_FOUND -> throw new IOException("is not a member of a cluster");
            default -> {
                if (NodeClient.isLocked(answer)) {
                    throw new IOException(NodeClient.LOCKED);
                }
            } // otherwise it has no copy yet, or is busy
        }
        throw new IOException("has no copy of this snapshot's history yet");
    }

    private void begin(final URI node, final HistoryFiles files) throws IOException {
        part.begin(files);
        source = node;
        list = files;
        member = files.member();
        next = 0;
    }

    /** Fetches the next piece, or finishes when there is none. */
    private void fetch() throws IOException {
        while (next < list.files().size() && part.isComplete(list.files().get(next))) {
            next++;
        }
        if (next == list.files().size()) {
            if (!isWhole(part.finish())) {
                return;
            }
            damages.remove(member);
            present = list.snapshot();
            obstacle = null;
            summary = String.format(Locale.ROOT, "of the snapshot at %,d, from member %d, %,.1f MiB", present, member,
                bytesOf(list.files()) / MIB);
            source = null;
            return;
        }
        final HistoryFile file = list.files().get(next);
        final long from = part.length(file);
        try {
            final byte[] piece = file.bytes() == 0 ? new byte[0] : piece(file, from);
            if (piece != null && isWhole(part.append(file, piece))) {
                bytes += piece.length;
                pace.take(piece.length);
                obstacle = null;
                answeredNs = System.nanoTime();
            }
        } catch (final CompletionException e) {
            stop(source + " " + NodeClient.complaint(e));
        }
    }

    /**
     * Fetches a part of a file. Null = the member has renewed its history or cannot answer now, so its list must be
     * read again.
     */
    private byte[] piece(final HistoryFile file, final long from) {
        final HttpResponse<byte[]> answer = get(source, HistoryCopy.PATH + '/' + list.generation() + '/' + file.name() + '/' + from);
        final int length = answer.body().length;
        if (answer.statusCode() == OK && length > 0 && length <= file.bytes() - from) {
            return answer.body();
        }
        stop(source + (answer.statusCode() == HistoryCopy.RENEWED ? " renews its copy" : " answers " + answer.statusCode()));
        return null;
    }

    /** Leaves the source if a check has found a fault. */
    private boolean isWhole(final String fault) {
        if (fault != null) {
            final String reason = "the history from member " + member + " at " + source + " is damaged: " + fault;
            LOG.warn("Another member is asked, because {}. Check the disk of member {}, and replace its history", reason, member);
            damages.put(member, new Damage(reason, System.nanoTime()));
            stop(reason);
        }
        return fault == null;
    }

    private void stop(final String reason) {
        stuckNs = obstacle == null ? System.nanoTime() : stuckNs;
        obstacle = reason;
        source = null;
    }

    private HttpResponse<byte[]> get(final URI node, final String path) {
        return client.getBytes(node, path, ATTEMPT).join();
    }

    /** Reason why nothing has arrived for some time; null = no reason is known. */
    public String obstacle() {
        return obstacle != null && System.nanoTime() - stuckNs >= patienceNs / TOLD_AFTER ? obstacle : null;
    }

    /** Description of the last copy that this process has completed; null = none. */
    public String summary() {
        return summary;
    }

    /** Part of the current list that is in complete files, from 0 to 1. */
    public double progress() {
        return list == null ? 0 : (double) bytesOf(list.files().subList(0, next)) / Math.max(1, bytesOf(list.files()));
    }

    private static long bytesOf(final List<HistoryFile> files) {
        return files.stream().mapToLong(HistoryFile::bytes).sum();
    }

    /** Bytes that this process has fetched. */
    public long bytes() {
        return bytes;
    }
}
