package io.suanpan.access;

import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.keys.Signatures;
import io.suanpan.engine.wire.KeyFrames;
import java.time.Instant;
import java.util.concurrent.atomic.LongAdder;

/** Key of a client, as the ports use it: its role, whether it is still valid, and what it has done. Thread-safe. */
public final class AccessKey {
    private final int number;
    private final String name;
    private final Role role;
    private final int rate;
    private final Bounds bounds;
    private final int denied;
    private final RateLimit limit;
    private final LongAdder requests = new LongAdder();
    private final LongAdder refusals = new LongAdder();
    private volatile Refusal fault;
    private volatile Instant expiresAt;

    AccessKey(final int number, final String name, final Role role, final int rate, final Bounds bounds, final Refusal fault) {
        this.number = number;
        this.name = name;
        this.role = role;
        this.rate = rate;
        this.bounds = bounds;
        this.denied = Reach.denied(bounds);
        this.limit = new RateLimit(rate, System.nanoTime());
        this.fault = fault;
    }

    /** Permanent number; 0 = the client has no valid key. */
    public int number() {
        return number;
    }

    public String name() {
        return name;
    }

    public Role role() {
        return role;
    }

    /** Most commands a second; 0 = no limit. */
    public int rate() {
        return rate;
    }

    /** Bounds within which the key may use its role. */
    public Bounds bounds() {
        return bounds;
    }

    /** Whether the {@link Reach} of this key includes operations, given as bits. */
    boolean reaches(final int operations) {
        return (operations & denied) == 0;
    }

    /** Most frames that a batch of this key can have, because its bounds follow them. */
    public int mostCommands() {
        return CommandBatch.MAX_COMMANDS - bounds.frames();
    }

    /** Writes this key and its bounds into a batch that it may send, and that has room for them. The rules must know keys. */
    public void sign(final CommandBatch batch) {
        if (number != 0) {
            Signatures.sign(batch, role == Role.OPERATE ? number | KeyFrames.OPERATOR : number, bounds);
        }
    }

    /** Lookup that stands for a search in the checks of this key, so that it counts once against the rate. */
    public CommandBatch searchAsCommand() {
        final CommandBatch lookup = CommandBatch.onHeap(1 + bounds.frames());
        lookup.lookup(Operation.LOOKUP_TRANSFER);
        return lookup;
    }

    /** Counts commands against the rate limit. False = they are too many. */
    public boolean take(final int commands) {
        return rate == 0 || limit.take(commands, System.nanoTime());
    }

    /** Counts reads that the node has made for a request against the rate limit. Later requests wait for them. */
    public void spend(final int commands) {
        if (rate != 0) {
            limit.spend(commands, System.nanoTime());
        }
    }

    /** Reason to refuse everything that comes with this key; null = it is valid. It can change at any time. */
    public Refusal fault() {
        return fault;
    }

    void fault(final Refusal value) {
        fault = value;
    }

    /** Time from which the key is refused; null = it never expires. */
    public Instant expiresAt() {
        return expiresAt;
    }

    /** Takes over whether the key is valid at a time. */
    void follow(final KeyRow row, final Instant now) {
        expiresAt = row.expiresAt();
        final boolean hasExpired = row.expiresAt() != null && !now.isBefore(row.expiresAt());
        fault = row.revokedAt() != null ? Refusal.KEY_REVOKED : hasExpired ? Refusal.KEY_EXPIRED : null;
    }

    /** Requests with this key since the start. */
    public long requests() {
        return requests.sum();
    }

    /** Requests that the key did not allow. */
    public long refusals() {
        return refusals.sum();
    }

    /**
     * Explains a refusal to the client.
     *
     * @param refusal    from {@link Keys#check}
     * @param operations the same as there
     */
    public String explain(final Refusal refusal, final int operations) {
        return switch (refusal) {
            case ROLE_TOO_LOW -> "the key " + name + " has the role " + role.text() + "; this needs " + Role.of(operations).text();
            case RATE_EXCEEDED -> "the key " + name + " may send " + rate + " commands a second; send this request again later";
            case OUT_OF_BOUNDS -> reaches(operations) ? "this is outside the restrictions of the key " + name + ": " + bounds
                : "the key " + name + " " + Reach.gap(role, bounds);
            case NO_ROOM_FOR_BOUNDS ->
                "the key " + name + " has restrictions, so a request can have " + mostCommands() + " commands and references; split it";
            default -> refusal.detail();
        };
    }

    /** Counts a request with this key. */
    public void onRequest() {
        requests.increment();
    }

    void onRefusal() {
        refusals.increment();
    }
}
