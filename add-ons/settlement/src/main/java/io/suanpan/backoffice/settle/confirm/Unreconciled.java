package io.suanpan.backoffice.settle.confirm;

import io.suanpan.backoffice.settle.stored.NoteAccount;
import java.time.LocalDate;

/**
 * Money that is due, and whose source nobody reconciles. It stays unconfirmed until an operator confirms the source.
 *
 * @param reporter control account of the plan that has found it; 0 = its accounts are in no plan
 */
public record Unreconciled(long source, long amount, LocalDate since, LocalDate until, long reporter) {
    /** Describes the task, given the amount as a text. */
    public String text(final String money) {
        if (source == NoteAccount.author((int) source)) {
            return money + " are not paid, because their source is not known: a payment has mixed the money of several sources, or the "
                + "node has forgotten their postings. Check that bills have confirmed them";
        }
        return money + " from account " + source + " since " + since + " are not paid, because nobody reconciles that account on these "
            + "dates. If it is a channel, add it to the end-of-day run. Otherwise reverse the postings that are wrong, and confirm the "
            + "rest";
    }

    /** Options of {@code suanpan settle} that end it. */
    public String options() {
        return " --confirm-source " + source + " --until " + until;
    }
}
