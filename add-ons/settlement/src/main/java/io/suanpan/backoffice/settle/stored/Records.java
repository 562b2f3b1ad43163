package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Records of a ledger, from a client or from within its node. */
public interface Records {
    /** Records of ids, in their order. */
    List<Transfer> records(List<UUID> ids);

    /** Id of a step, and its record; null = it was not done yet. */
    record Attempt(UUID id, Transfer record) {}

    default Transfer record(final UUID id) {
        return records(List.of(id)).get(0);
    }

    /** Records of numbered ids, from 0 to the first that is unused. Declined ones have used their ids too. */
    default List<Transfer> series(final IntFunction<UUID> ids) {
        return IntStream.iterate(0, number -> number + 1).mapToObj(ids).map(this::record)
            .takeWhile(record -> record.result() != Reason.NOT_FOUND).toList();
    }

    /**
     * Finds the attempt of a step that counts: the first that was not declined for good. All processes find the same, so the step is
     * done at most once.
     */
    default Attempt attempt(final SettlementStep step, final LocalDate date, final long account, final int first) {
        for (int attempt = first; attempt < SettlementStep.ATTEMPTS; attempt++) {
            final UUID id = step.id(date, account, attempt);
            final Transfer record = record(id);
            if (record.result() == Reason.OK || record.result() == Reason.NOT_FOUND) {
                return new Attempt(id, record.result() == Reason.OK ? record : null);
            }
        }
        throw new SettleException(
            "account " + account + ": the ledger has declined all " + SettlementStep.ATTEMPTS + " attempts of a command for "
                + date + ". Look up " + step.id(date, account, SettlementStep.ATTEMPTS - 1) + " for the reason");
    }
}
