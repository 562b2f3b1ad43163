package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Transfer;
import java.util.UUID;

/**
 * Data of a payout's note about the bank's statements. {@link Payout} writes the notes.
 *
 * @param debitLine  {@link StatementLineId} of the payout's debit; 0 = no statement has it
 * @param creditLine the same for the credit of its return
 * @param fee        amount that the bank has kept of the return
 */
public record PayoutNote(PayoutNumber payout, long debitLine, long creditLine, long fee) {
    /** Decodes a record; null = it is no note of a payout. */
    public static PayoutNote of(final Transfer record) {
        final UUID id = record.id();
        if (SettlementStep.of(id) != SettlementStep.NOTE) {
            return null;
        }
        return new PayoutNote(new PayoutNumber(SettlementStep.date(id), SettlementStep.account(id), false),
            record.userData128().getMostSignificantBits(),
            record.userData128().getLeastSignificantBits(), record.userData64());
    }
}
