package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.input.bill.Worded;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Break that an operator can decide by its id: an open item, money that is still withheld for one, or an exception.
 *
 * @param channel     name of the channel
 * @param owed        amount by which the channel owes more than the books say, in minor units
 * @param dues        amounts that merchants give if it is charged to them; negative = they get money
 * @param item        id of its item or exception
 * @param rows        null = the present bills have no such item
 * @param uncorrected amount by which the channel owes more than its account shows
 * @param stops       whether the channel confirms nothing from the break's date on
 */
public record Break(UUID id, String channel, State state, LocalDate since, String subject, int ledger, long owed, Map<Long, Long> dues,
    boolean isWaiting, UUID item, OpenItem rows, long uncorrected, List<Claim> claims, boolean stops) {
    /** Stage of a break. */
    public enum State implements Worded {
        /** The next bill can still end it. */
        CARRIED,
        DIFFERENCE,
        /** An earlier run has withheld it, and this one has not compared its bill. */
        KEPT,
        /** A bill can be wrong although its rows match. */
        EXCEPTION
    }

    /** Sum that is withheld for it. */
    public long withheld() {
        return Claim.sum(claims);
    }

    /** Returns true if nothing but an operator can end it, or if other money waits for it. */
    boolean needsPerson() {
        return !isWaiting && (stops || state != State.CARRIED);
    }

    /** Line for people. */
    public String text() {
        final Money money = Money.parse(Integer.toString(ledger));
        return since + " " + channel + ": " + subject + (owed == 0 ? "" : ", " + money.text(owed)) + ", " + state.text()
            + (isWaiting ? ", waits" : "") + dues.entrySet().stream().map(due -> "; account " + due.getKey()
                + (due.getValue() > 0 ? " would give " : " would get ") + money.text(Math.abs(due.getValue())))
                .collect(Collectors.joining());
    }
}
