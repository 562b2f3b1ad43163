package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.client.Command;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.UUID;

/**
 * Note of the end-of-day run: a transfer that an operator has booked counts for an item. A transfer that fits several items is an item
 * itself.
 *
 * @param channel account of the item's channel
 * @param since   first book date of the item
 */
public record AttributionNote(UUID item, long channel, LocalDate since) {
    public static AttributionNote of(final Transfer note) {
        return new AttributionNote(note.userData128(), note.userData64(), LocalDate.ofEpochDay(note.userData32()));
    }

    /** Decodes the other kind of note, which names a channel's suspense account. */
    public static long suspenseAccount(final Transfer note) {
        return note.userData64();
    }

    /** Encodes that kind. */
    public static Command ofSuspenseAccount(final Plan plan, final UUID id, final long account) {
        return NoteAccount.note(plan, id).userData64(account);
    }

    public Command toCommand(final Plan plan, final UUID id) {
        return NoteAccount.note(plan, id).userData128(item).userData64(channel).userData32((int) since.toEpochDay());
    }
}
