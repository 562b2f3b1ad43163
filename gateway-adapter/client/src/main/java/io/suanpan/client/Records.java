package io.suanpan.client;

import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Questions about records, for orders between clusters. Each throws an {@link UnansweredException} if the ledger gives no judgement. */
final class Records {
    static final UUID NO_HOLD = DerivedIds.of("crossing seal", "no hold has this id", 1);
    private static final int GROWTH = 8;
    private static final int MOST_IDS = 512;

    private Records() {}

    static Outcome answered(final Outcome outcome) {
        if (outcome.status() != Outcome.Status.SUCCEEDED && outcome.status() != Outcome.Status.DECLINED) {
            throw new UnansweredException(outcome.text());
        }
        return outcome;
    }

    /** Reads a record. If there is none, it first burns the id, so that a command that is still on its way cannot change the answer. */
    static Transfer decided(final SuanpanClient client, final UUID id) {
        Transfer record = client.execute(Transfer.read(id));
        if (record.result() == Reason.NOT_FOUND) {
            final Outcome seal = answered(client.execute(Command.release(NO_HOLD).id(id)));
            record = client.execute(Transfer.read(id));
            if (record.result() == Reason.NOT_FOUND) {
                throw new UnansweredException("the id " + id + " cannot be marked as used: " + seal.text());
            }
        }
        return record;
    }

    /** Finds the first of the ids 1, 2, 3 and so on that is not used up. */
    static Found first(final SuanpanClient client, final IntFunction<UUID> ids, final Predicate<Transfer> isUsedUp) {
        int from = 1;
        for (int count = 1;; count = Math.min(MOST_IDS, GROWTH * count)) {
            final List<UUID> asked = IntStream.range(from, from + count).mapToObj(ids).collect(Collectors.toList());
            final List<Transfer> records = client.execute(Transfer.readAll(asked));
            for (int i = 0; i < count; i++) {
                if (!isUsedUp.test(records.get(i))) {
                    return new Found(asked.get(i), from == 1 ? null : ids.apply(from + i - 1), records.get(i));
                }
            }
            from += count;
        }
    }

    static boolean isBurnt(final Transfer record) {
        return record.result() == Reason.DECLINED;
    }

    /** Command that takes an id and moves no money. A reversal of that id would release a claim that has just arrived. */
    static Command block(final UUID id) {
        return Command.reverse(DerivedIds.of("crossing block", id.toString(), 1)).id(id);
    }

    static boolean isBlocked(final Transfer record) {
        return record.result() == Reason.ALREADY_REVERSED || record.reversed().equals("tombstone");
    }

    static boolean isPosting(final Transfer record) {
        return record.result() == Reason.OK && (record.kind().equals("transfer") || record.kind().equals("capture"));
    }

    /** Legs of a payment without the fees of its rule. */
    static List<Transfer> sales(final Transfer payment) {
        return payment.legs().rule() == null ? legs(payment) : legs(payment).subList(0, 1);
    }

    /** All legs of a record, also if it has only one. */
    static List<Transfer> legs(final Transfer record) {
        return whole(record.legs()).isEmpty() ? Collections.singletonList(record) : record.legs();
    }

    static Legs whole(final Legs legs) {
        if (legs.areOmitted()) {
            throw new UnansweredException("the node has no room for the legs in its answer");
        }
        return legs;
    }

    /** Id of a series with its record, which can be {@code NOT_FOUND}. */
    static final class Found {
        final UUID id;
        /** Id before it; null = none. */
        final UUID previous;
        final Transfer record;
        /** Claim of the last attempt before it that was rolled back; null = none. */
        final Transfer rolledBack;

        Found(final UUID id, final UUID previous, final Transfer record) {
            this(id, previous, record, null);
        }

        Found(final UUID id, final UUID previous, final Transfer record, final Transfer rolledBack) {
            this.id = id;
            this.previous = previous;
            this.record = record;
            this.rolledBack = rolledBack;
        }
    }
}
