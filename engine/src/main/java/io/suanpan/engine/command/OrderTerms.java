package io.suanpan.engine.command;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Part of a {@link Command} that only the calls on orders have. {@link OrderCall} fills it.
 *
 * @param scope      empty = none
 * @param number     number of the order
 * @param stepNumber number of a capture, refund or dispute; otherwise empty
 * @param attempt    from 1; 0 = left out. Of {@code close_dispute}, the round
 * @param payers     empty = the command's debit account is the only one
 * @param payees     empty = the command's credit account is the only one
 * @param fee        fee of a dispute. The command's credit account receives it
 * @param metadata   texts of the caller
 * @param stepPayee  the only payee that a step concerns; 0 = all. The command's debit account is the only payer
 * @param channel    number that the channel has given to the movement
 */
public record OrderTerms(
    String scope, String number, String stepNumber, int attempt, List<Party> payers, List<Party> payees, long fee,
    Map<String, String> metadata, long stepPayee, ChannelNumber channel) {
    /** Copies the parties and the metadata. */
    public OrderTerms {
        payers = List.copyOf(payers);
        payees = List.copyOf(payees);
        metadata = metadata.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(metadata));
    }

    /** Name of the order. */
    public OrderName name() {
        return new OrderName(scope, number);
    }
}
