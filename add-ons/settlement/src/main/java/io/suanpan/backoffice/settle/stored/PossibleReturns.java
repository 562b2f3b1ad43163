package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.ledger.books.Posting;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Transfers from the bank account that may be the manual return of one payout, and that no operator has decided yet. The ledger has a
 * numbered note for each question and each answer. Immutable.
 */
final class PossibleReturns {
    static final PossibleReturns NONE = new PossibleReturns(List.of(), Set.of(), null, 0);
    /** Most transfers in a message. */
    private static final int NAMED = 5;
    /** {@code user_data_32} of an answer. A question has 0. */
    private static final int IS_RETURN = 1;
    private static final int IS_DEPOSIT = 2;
    /** Version of the UUIDs of the notes. */
    private static final int NAME_BASED = 3;

    final List<Transfer> open;
    /** Transfers that an operator has called other money. */
    final Set<UUID> deposits;
    /** Record by which settlement has given the payout back; null = it has not. */
    final Transfer booking;
    private final int notes;

    private PossibleReturns(final List<Transfer> open, final Set<UUID> deposits, final Transfer booking, final int notes) {
        this.open = open;
        this.deposits = deposits;
        this.booking = booking;
        this.notes = notes;
    }

    /** Reads them. Once the return is booked, only the transfer that was taken for it is in question, and later ones are. */
    static PossibleReturns read(final Records books, final Payout payout) {
        final Map<UUID, Integer> answers = new LinkedHashMap<>();
        int count = 0;
        for (Transfer note = books.record(id(payout, 0)); note.result() != Reason.NOT_FOUND; note = books.record(id(payout, ++count))) {
            if (note.result() == Reason.OK) {
                answers.put(note.userData128(), note.userData32());
            }
        }
        if (count == 0) {
            return NONE;
        }
        final PayoutReader reader = new PayoutReader(books);
        final Transfer booking = Stream.of(Step.RETURN, Step.LATE).flatMap(step -> reader.done(payout, step).stream())
            .max(Comparator.comparingLong(Transfer::timestampNs)).filter(last -> last.creditAccountId() == payout.number.account())
            .orElse(null);
        return new PossibleReturns(books.records(answers.keySet().stream().filter(id -> answers.get(id) == 0).toList()).stream()
            .filter(row -> ManualReturns.net(row) > 0
                && (booking == null || row.timestampNs() > booking.timestampNs() || row.id().equals(booking.userData128())))
            .toList(), answers.keySet().stream().filter(id -> answers.get(id) == IS_DEPOSIT).collect(Collectors.toSet()), booking, count);
    }

    /** Returns true if a transfer of 0 has the form of these notes. Their ids are hashes, so only the form shows it. */
    static boolean isNote(final UUID id, final Posting posting) {
        return id.version() == NAME_BASED && posting.merchantReference().isEmpty() && !posting.userData128().equals(Id128.ZERO)
            && posting.userData64() == 0 && posting.userData32() >= 0 && posting.userData32() <= IS_DEPOSIT;
    }

    /** Returns true if no transfer was ever in question. */
    boolean areUnknown() {
        return notes == 0;
    }

    /** Notes for those of some transfers that are not in question yet. */
    List<Command> ask(final Payout payout, final List<Transfer> transfers) {
        return notes(payout, unasked(transfers), 0);
    }

    /** The possible returns as they would be if some transfers that repeat a booking were noted. */
    PossibleReturns with(final List<Transfer> transfers, final Transfer repeated) {
        return new PossibleReturns(Stream.concat(open.stream(), unasked(transfers).stream()).toList(), deposits, repeated, notes);
    }

    /** Notes with an operator's answer for all that are open. */
    List<Command> answer(final Payout payout, final boolean areDeposits) {
        return notes(payout, open, areDeposits ? IS_DEPOSIT : IS_RETURN);
    }

    /** Returns true if the return is not booked because of them. */
    boolean delayReturn() {
        return booking == null && !open.isEmpty();
    }

    /** The one that settlement has taken for the return; null = there is none. */
    Transfer guess() {
        return open.stream().filter(row -> booking != null && row.timestampNs() < booking.timestampNs()).findAny().orElse(null);
    }

    /** Those that have come after settlement gave the payout back. */
    List<Transfer> repeats() {
        return open.stream().filter(row -> booking != null && row.timestampNs() > booking.timestampNs()).toList();
    }

    /** Returns true if one has the code of payouts, or repeats the very amount. Others are more likely deposits, and suspend nobody. */
    boolean suspend(final Payout payout) {
        return open.stream().anyMatch(row -> row.code() == payout.hold.code()) || repeats().stream().map(ManualReturns::net)
            .anyMatch(amount -> amount == payout.hold.amount() || amount == payout.hold.amount() - payout.fee());
    }

    /** Text for an operator; null = none is open. */
    String question(final Payout payout) {
        if (open.isEmpty()) {
            return null;
        }
        final String decide = "settle --decide " + payout.number + " --as ";
        return open.stream().limit(NAMED).map(row -> "transfer " + row.id()).collect(Collectors.joining(" and "))
            + " from the bank account " + (!repeats().isEmpty() ? "may repeat its return, so that money waits. If so, reverse that"
                : (delayReturn() ? "may have given it back already, so its return waits" : "was taken for its return") + ". If "
                    + "that is right, run " + decide + "booked")
            + ". If it is other money, run " + decide + "deposit";
    }

    private List<Transfer> unasked(final List<Transfer> transfers) {
        return transfers.stream().filter(row -> open.stream().noneMatch(each -> each.id().equals(row.id()))).toList();
    }

    private List<Command> notes(final Payout payout, final List<Transfer> transfers, final int answer) {
        return IntStream.range(0, transfers.size())
            .mapToObj(i -> payout.blankNote(id(payout, notes + i)).userData128(transfers.get(i).id()).userData32(answer)).toList();
    }

    private static UUID id(final Payout payout, final int note) {
        return UUID.nameUUIDFromBytes(("suanpan suspect " + payout.number + ' ' + note).getBytes(StandardCharsets.UTF_8));
    }
}
