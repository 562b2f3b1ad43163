package io.suanpan.client;

import io.suanpan.client.wire.Layout;
import java.util.UUID;

/** Idempotency key of a command or payment: an id, or a reference from which the id follows. */
final class Key {
    /** Highest attempt of a command on a hold or an original that the ledger recognises by the id alone. */
    private static final int FOUND_ATTEMPTS = 16;

    private UUID id;
    private UUID previous;
    /** In UTF-8. */
    private byte[] reference;
    private int attempt;

    void id(final UUID value) {
        id = value;
    }

    void previousId(final UUID value) {
        previous = value.equals(new UUID(0, 0)) ? null : value;
    }

    void reference(final String value) {
        reference = Layout.utf8("reference", value, 1, Layout.REFERENCE_BYTES);
    }

    void attempt(final int value) {
        if (value < 1) {
            throw new IllegalArgumentException("attempt: must be at least 1, is " + value);
        }
        attempt = value;
    }

    boolean isEmpty() {
        return id == null && reference == null && previous == null && attempt == 0;
    }

    /** Reference; null = none. */
    byte[] reference() {
        return reference;
    }

    UUID id(final String operation) {
        if (id == null && reference == null) {
            throw new IllegalArgumentException("id: is missing; set an id or a reference, and use the same one in every attempt");
        }
        if (attempt > 0 && (id != null || reference == null)) {
            throw new IllegalArgumentException("attempt: needs a reference, and cannot be combined with an id");
        }
        return id != null ? id : DerivedIds.of(operation, reference, Math.max(1, attempt));
    }

    /** Whether a command on a hold or an original must name the attempt before it. */
    boolean needsDetail() {
        return attempt > FOUND_ATTEMPTS || previous != null;
    }

    /** Id of the attempt before; null = this is the first. */
    UUID previous(final String operation) {
        if (attempt > 1 && previous != null) {
            throw new IllegalArgumentException("previous_id: cannot be combined with an attempt; it follows from the reference");
        }
        return attempt > 1 ? DerivedIds.of(operation, reference, attempt - 1) : previous;
    }
}
