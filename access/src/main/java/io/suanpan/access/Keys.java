package io.suanpan.access;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.keys.Bounds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keys of a running node. Its ports and cluster sessions use the same object. A node needs no key until its file has the
 * first one, and from then on always. Thread-safe, except {@link #look}.
 */
public final class Keys {
    private static final Logger LOG = LoggerFactory.getLogger(Keys.class);
    private static final HexFormat HEX = HexFormat.of();
    private static final int KEY_DIGITS = 2 * KeyFile.KEY_BYTES;

    private final KeyFile file;
    private final CompletableFuture<Void> needed = new CompletableFuture<>();
    private final AccessKey anyone = new AccessKey(0, "anyone", Role.OPERATE, 0, Bounds.NONE, null);
    private final AccessKey missing = new AccessKey(0, "", Role.READ, 0, Bounds.NONE, Refusal.KEY_MISSING);
    private final AccessKey unknown = new AccessKey(0, "", Role.READ, 0, Bounds.NONE, Refusal.KEY_UNKNOWN);
    private final AccessKey expired = new AccessKey(0, "", Role.READ, 0, Bounds.NONE, Refusal.CERTIFICATE_EXPIRED);
    private final AtomicLongArray refusals = new AtomicLongArray(Refusal.values().length);
    private volatile Map<Long, Held> held = Map.of();
    private volatile Map<Integer, String> names = Map.of();
    private final AtomicInteger withdrawals = new AtomicInteger();
    private String version = "";

    /** A key with its hash. */
    private record Held(KeyRow row, AccessKey key) {}

    /** Creates the keys of a node that needs none. */
    public Keys() {
        file = null;
    }

    /**
     * Reads the keys of a node.
     *
     * @throws IOException if the file cannot be read or is invalid
     */
    public Keys(final KeyFile file) throws IOException {
        this.file = file;
        version = version();
        replace(file.read());
    }

    /** Whether clients need a key. */
    public boolean areNeeded() {
        return anyone.fault() != null;
    }

    /** Runs an action when clients begin to need a key, on the thread that {@linkplain #look looks}; at once if they do already. */
    public void whenNeeded(final Runnable action) {
        final var unused = needed.thenRun(action);
    }

    /** Number that changes whenever a client that was let in may have to go. */
    public int withdrawals() {
        return withdrawals.get();
    }

    /** All keys in the order of their numbers, also revoked ones. */
    public List<AccessKey> all() {
        final List<AccessKey> keys = new ArrayList<>();
        held.values().forEach(one -> keys.add(one.key));
        keys.sort((a, b) -> Integer.compare(a.number(), b.number()));
        return keys;
    }

    /** Name of the key with a number; null = the file has none. */
    public String name(final int number) {
        return names.get(number);
    }

    /** Whether the key with this number may be used now. */
    public boolean isValid(final int number) {
        return !areNeeded() || held.values().stream().anyMatch(one -> one.key.number() == number && one.key.fault() == null);
    }

    /** Number of refused requests and connections since the start. */
    public long refused(final Refusal refusal) {
        return refusals.get(refusal.ordinal());
    }

    /**
     * Finds a key by its text.
     *
     * @param text what a client has sent; null = nothing
     * @return never null: {@link AccessKey#fault} tells whether it is valid
     */
    public AccessKey find(final String text) {
        if (text == null) {
            return find((byte[]) null);
        }
        final boolean isWellFormed = text.length() == KEY_DIGITS && text.chars().allMatch(HexFormat::isHexDigit);
        return find(isWellFormed ? HEX.parseHex(text) : new byte[0]);
    }

    /** As {@link #find(String)}, with the certificate that a client has shown; null = none. */
    public AccessKey find(final X509Certificate certificate) {
        if (!areNeeded() || certificate == null) {
            return find((byte[]) null);
        }
        final Instant now = Instant.now();
        final boolean isValid = now.isAfter(certificate.getNotBefore().toInstant()) && now.isBefore(certificate.getNotAfter().toInstant());
        return isValid ? find(KeyFile.encoded(certificate)) : expired;
    }

    /** As {@link #find(String)}, with the bytes of a key. */
    public AccessKey find(final byte[] key) {
        if (!areNeeded()) {
            return anyone;
        }
        if (key == null) {
            return missing;
        }
        final byte[] hash = KeyFile.hash(key);
        final Held found = held.get(index(hash));
        return found != null && MessageDigest.isEqual(HEX.parseHex(found.row.hash()), hash) ? found.key : unknown;
    }

    /** The index has only a part of the hash. Time that depends on it tells nothing about the key. */
    private static long index(final byte[] hash) {
        return ByteBuffer.wrap(hash).getLong();
    }

    /**
     * Checks whether a key may do something. Counts refusals.
     *
     * @param key        from {@link #find(byte[])}, now or earlier
     * @param operations one bit for each: 1 shifted by its number
     * @return null = it may
     */
    public Refusal check(final AccessKey key, final int operations) {
        final Refusal fault = key.fault();
        if (fault != null) {
            return refuse(key, fault);
        }
        if (!key.role().allows(operations)) {
            return refuse(key, Refusal.ROLE_TOO_LOW);
        }
        return key.reaches(operations) ? null : refuse(key, Refusal.OUT_OF_BOUNDS);
    }

    /** As {@link #check(AccessKey, int)}, for something that cannot be kept within bounds. */
    public Refusal checkUnconfined(final AccessKey key, final int operations) {
        final Refusal refusal = check(key, operations);
        return refusal != null || key.bounds().isNone() ? refusal : refuse(key, Refusal.OUT_OF_BOUNDS);
    }

    /** As {@link #check(AccessKey, int)}, for a ledger that follows some rules. */
    public Refusal check(final AccessKey key, final int operations, final RulesVersion rules) {
        final Refusal refusal = check(key, operations);
        return refusal != null || key.bounds().isNone() || key.bounds().areKnown(rules) ? refusal : refuse(key, Refusal.NOT_READY);
    }

    /**
     * Checks whether a key may send a batch. Writes its number and its bounds into it, so that the journal has them. Counts refusals.
     *
     * @param operations those of the batch
     * @param rules      those that the ledger follows
     * @return null = it may
     */
    public Refusal check(final AccessKey key, final int operations, final CommandBatch batch, final RulesVersion rules) {
        final Refusal refusal = check(key, operations, rules);
        if (refusal != null) {
            return refusal;
        }
        if (batch.count() > key.mostCommands()) {
            return refuse(key, Refusal.NO_ROOM_FOR_BOUNDS);
        }
        if (!key.take(batch.count() - batch.references())) {
            return refuse(key, Refusal.RATE_EXCEEDED);
        }
        if ((operations & Role.ACTS) != 0) {
            batch.askedBy(key.number());
        }
        if (batch.count() > 0 && rules.has(RuleChange.KEYS_AND_BOUNDS)) {
            key.sign(batch);
        }
        return null;
    }

    private Refusal refuse(final AccessKey key, final Refusal refusal) {
        key.onRefusal();
        onRefusal(refusal);
        return refusal;
    }

    /** Counts a refusal. */
    public void onRefusal(final Refusal refusal) {
        refusals.incrementAndGet(refusal.ordinal());
    }

    /**
     * Lets keys expire, and reads the file again if it has changed. If it is missing or invalid, the keys stay as they are. A first
     * file that cannot be read locks everybody out. Call it several times a second, always on the same thread.
     */
    public void look() {
        if (file == null) {
            return;
        }
        for (final Held one : held.values()) {
            final Refusal before = one.key.fault();
            one.key.follow(one.row, Instant.now());
            if (one.key.fault() != before) {
                withdrawals.incrementAndGet();
            }
        }
        try {
            final String now = version();
            if (now.equals(version)) {
                return;
            }
            version = now;
            if (now.isEmpty()) {
                LOG.warn("{} is missing. The keys stay as they were", file.path());
            } else {
                replace(file.read());
                LOG.info("The keys have changed; {} are valid", held.values().stream().filter(one -> one.key.fault() == null).count());
            }
        } catch (final IOException | UncheckedIOException e) {
            LOG.warn("Cannot read {}, so only the {} keys from before count: {}", file.path(), held.size(), e.getMessage());
            if (!version.isEmpty()) {
                requireKeys();
            }
        }
    }

    /** Also ends what clients without a key have opened. */
    private void requireKeys() {
        anyone.fault(Refusal.KEY_MISSING);
        withdrawals.incrementAndGet();
        needed.complete(null);
    }

    /** Changes with each new file; empty = there is none. */
    private String version() throws IOException {
        return !FileLookup.exists(file.path()) ? "" : Files.readAttributes(file.path(), "unix:ino,ctime,size").toString();
    }

    /** Takes over the rows. A key that is the same keeps its counters; one that is no longer there is unknown. */
    private void replace(final List<KeyRow> rows) throws IOException {
        final List<KeyRow> owners = ownersOfTheirNumbers(rows);
        final Map<Long, Held> next = new HashMap<>();
        for (final KeyRow row : owners) {
            final long index = index(HEX.parseHex(row.hash()));
            final Held before = held.get(index);
            final boolean isSame = before != null && before.row.number() == row.number() && before.row.role() == row.role()
                && before.row.rate() == row.rate() && before.row.bounds().equals(row.bounds());
            final AccessKey key = isSame ? before.key : new AccessKey(row.number(), row.name(), row.role(), row.rate(), row.bounds(), null);
            key.follow(row, Instant.now());
            next.put(index, new Held(row, key));
            final String gap = Reach.gap(row.role(), row.bounds());
            if (!isSame && gap != null && key.fault() == null) {
                LOG.warn("The key {} {}", row.name(), gap);
            }
        }
        held.forEach((index, before) -> {
            if (!next.containsKey(index) || next.get(index).key != before.key) {
                before.key.fault(Refusal.KEY_UNKNOWN);
            }
        });
        names = owners.stream().collect(Collectors.toUnmodifiableMap(KeyRow::number, KeyRow::name));
        held = next;
        if (areNeeded() || !rows.isEmpty()) {
            requireKeys();
        }
    }

    private List<KeyRow> ownersOfTheirNumbers(final List<KeyRow> rows) throws IOException {
        final List<KeyRow> owners = new ArrayList<>();
        for (final KeyRow row : rows) {
            if (!file.reusesNumber(row)) {
                owners.add(row);
            } else if (row.revokedAt() == null) {
                LOG.warn("The key {} is refused, because the restored books know its number {} as that of another key. Revoke it, and "
                    + "create it again with the --config and --data of this node", row.name(), row.number());
            }
        }
        return owners;
    }
}
