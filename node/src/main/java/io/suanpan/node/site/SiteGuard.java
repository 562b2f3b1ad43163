package io.suanpan.node.site;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.state.Lineage;
import io.suanpan.http.RefusedActException;
import io.suanpan.journal.file.LineageNote;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a member takes payments, as far as other sites matter. Its file {@code site} lists the standbys that have called, and the
 * epoch of a cluster that has replaced this one.
 *
 * <p>A standby is ready only when a majority has noted it. So each majority has a member that knows it, and the site pays once a majority
 * is {@linkplain SiteState#CLEAR clear}. A silent member proves nothing. One object serves one run of the member. Thread-safe.
 */
public final class SiteGuard {
    private static final Logger LOG = LoggerFactory.getLogger(SiteGuard.class);
    private static final String STANDBY = "standby ";
    private static final String REPLACED = "replaced ";
    private static final Pattern LINE = Pattern.compile(STANDBY + "\\S+|" + REPLACED + "[0-9]{1,19}");
    private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(30);
    /** A standby calls within a second, so a shorter wait is not worth a warning. */
    private static final long TELL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long RIVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int MOST_STANDBYS = 16;

    private final Path file;
    private final Supplier<Lineage> books;
    private final LongSupplier clock;
    private final long startNs;
    private final SortedSet<String> standbys = new TreeSet<>();
    /** Time of each standby's last call in this run. */
    private final Map<String, Long> calls = new HashMap<>();
    /** Last {@link SiteView#laterEpoch} of each other member. */
    private final Map<Integer, Long> heard = new HashMap<>();

    private long laterEpoch;
    private boolean runs;
    private int clearOthers;
    /** Number of members that must be clear; unknown before the first answers. */
    private int majority = Integer.MAX_VALUE;
    private String stored;
    private String told;
    private volatile SiteView view;
    /** Last call of a cluster that continues the same books in another way. */
    private volatile long rivalNs;
    private volatile String refusal;
    private volatile boolean isReplaced;

    /** Reads the file in a data directory. */
    public SiteGuard(final Path data) throws IOException {
        this(data, () -> LineageNote.ofData(data), System::nanoTime);
    }

    SiteGuard(final Path data, final Supplier<Lineage> books, final LongSupplier clock) throws IOException {
        this.books = books;
        this.clock = clock;
        startNs = clock.getAsLong();
        rivalNs = startNs - RIVAL_NS;
        file = data.resolve("site");
        stored = FileLookup.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        for (final String line : stored.lines().toList()) {
            if (!LINE.matcher(line).matches()) {
                throw new IOException(file + ": is damaged, so this member does not know whether another site pays. Copy that file from"
                    + " another member, or delete it if no standby was promoted");
            }
            if (line.startsWith(STANDBY)) {
                standbys.add(line.substring(STANDBY.length()));
            } else {
                laterEpoch = Long.parseUnsignedLong(line.substring(REPLACED.length()));
            }
        }
        decide();
    }

    /** Takes the call of a standby that was not promoted. */
    synchronized void onStandby(final String address, final long identity, final long epoch) {
        final Lineage own = books.get();
        if (identity != own.identity() || epoch != own.epoch()) {
            throw new RefusedActException("this member has other books: " + own.describe());
        }
        if (standbys.size() >= MOST_STANDBYS && !standbys.contains(address)) {
            throw new RefusedActException("this member knows " + MOST_STANDBYS + " standbys. Run suanpan cluster forget-standbys");
        }
        standbys.add(address);
        calls.put(address, clock.getAsLong());
        decideAndStore();
    }

    /**
     * Takes the call of a cluster that a promotion or a restore has made. Its later epochs replace nobody, because an operator can begin
     * one at a site that is replaced itself.
     *
     * @param takeoverNs time of that promotion or restore
     * @param epoch      its epoch now
     * @throws RefusedActException if this cluster was restored after that takeover
     */
    synchronized void onSuccessor(final long identity, final long takeoverNs, final long epoch) {
        final Lineage own = books.get();
        if (identity != own.identity() || epoch == own.epoch()) {
            return;
        }
        if (Math.min(takeoverNs, epoch) <= own.epoch()) {
            rivalNs = clock.getAsLong();
            throw new RefusedActException("it has the same books from a later restore");
        }
        laterEpoch = Math.max(laterEpoch, Math.min(takeoverNs, epoch));
        decideAndStore();
    }

    /** Returns true while a cluster with another epoch of these books calls, which this one does not yield to. Any thread. */
    public boolean hasRival() {
        return clock.getAsLong() - rivalNs < RIVAL_NS;
    }

    /** Takes an operator's word that no standby was promoted; with {@code forced}, that the promoted cluster has paid nothing. */
    synchronized void forget(final boolean forced) {
        if (isReplaced && !forced) {
            throw new RefusedActException(refusal + ". Add --force only if that cluster has paid nothing, and is off for good");
        }
        LOG.warn("An operator confirms that no other site pays. This member forgets the standbys {} until they call", standbys);
        standbys.clear();
        calls.clear();
        heard.clear();
        laterEpoch = 0;
        decideAndStore();
    }

    /** Takes the standbys that a voter knows. A member that does not vote yet may have lost its own list with its disk. */
    public synchronized void inherit(final List<String> addresses) {
        standbys.addAll(addresses);
        decideAndStore();
    }

    /**
     * Takes the newest answers of the members with the same books.
     *
     * @param answers by member id
     * @param needed  number of members that are a majority; {@link Integer#MAX_VALUE} while this member does not count itself
     */
    public synchronized void onMembers(final Map<Integer, SiteView> answers, final int needed) {
        answers.forEach((id, other) -> heard.put(id, other.laterEpoch()));
        final List<SiteState> states = answers.values().stream().map(SiteView::state).toList();
        runs |= states.contains(SiteState.RUNS);
        clearOthers = Collections.frequency(states, SiteState.CLEAR);
        majority = needed;
        decide();
        final SiteState state = view.state();
        if (!Objects.equals(refusal, told)
            && (state == SiteState.REPLACED || (state == SiteState.WAITS && clock.getAsLong() - startNs > TELL_NS)
                || refusal == null)) {
            told = refusal;
            if (told == null) {
                LOG.info("No other site pays, so this member accepts payments");
            } else {
                LOG.warn("THIS MEMBER REFUSES PAYMENTS: {}", told);
            }
        }
    }

    /** A refusal takes effect also if the disk fails. */
    private void decideAndStore() {
        decide();
        final String text = standbys.stream().map(address -> STANDBY + address + '\n').collect(Collectors.joining())
            + (laterEpoch == 0 ? "" : REPLACED + laterEpoch + '\n');
        try {
            if (!text.equals(stored)) {
                DurableFiles.write(file, text);
                stored = text;
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    /** A member of the new cluster can get its call before it has applied the new epoch itself. */
    private void decide() {
        if (laterEpoch != 0 && laterEpoch > books.get().epoch()) {
            publish(SiteState.REPLACED);
            refusal = "a promotion or restore at " + Instant.EPOCH.plusNanos(laterEpoch) + " has replaced this cluster. Use the new one";
            return;
        }
        final boolean isClear = calls.keySet().containsAll(standbys);
        runs |= clearOthers + (isClear ? 1 : 0) >= majority;
        if (runs) {
            publish(SiteState.RUNS);
        } else {
            publish(isClear ? SiteState.CLEAR : SiteState.WAITS);
        }
        if (isReplaced) {
            refusal = "another member knows that a promotion or restore has replaced this cluster. Use the new one";
        } else if (runs) {
            refusal = null;
        } else if (isClear) {
            refusal = "too few members have confirmed that no other site pays. Start them, and see their logs";
        } else {
            refusal = "all members were down, and a standby has not called since, so a promotion may have replaced this cluster. Start"
                + " the standby. If it was not promoted, run suanpan cluster forget-standbys";
        }
    }

    private void publish(final SiteState state) {
        view = new SiteView(state, laterEpoch, List.copyOf(standbys));
        isReplaced = state == SiteState.REPLACED || heard.values().stream().anyMatch(epoch -> epoch != 0 && epoch > books.get().epoch());
    }

    /** Returns true if this or another member knows of a successor. Allocates nothing. */
    public boolean isReplaced() {
        return isReplaced;
    }

    public SiteView view() {
        return view;
    }

    /** Reason why this member takes no payments, with its fix; null = it takes them. Allocates nothing. */
    public String refusal() {
        return refusal;
    }

    /** Addresses of the standbys that have not called lately. */
    public synchronized List<String> silent() {
        final long nowNs = clock.getAsLong();
        return standbys.stream().filter(address -> !calls.containsKey(address) || nowNs - calls.get(address) > SILENT_NS).toList();
    }
}
