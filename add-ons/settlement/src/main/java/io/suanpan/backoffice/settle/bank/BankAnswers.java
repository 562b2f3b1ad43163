package io.suanpan.backoffice.settle.bank;

import io.suanpan.backoffice.parts.Receiver;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Decision;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.client.SuanpanClient;
import io.suanpan.input.camt.BankFiles;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;

/**
 * Books what the bank says about payouts, in answers and in statements, and what an operator decides. A file can be applied any number of
 * times, and files in any order. One thread.
 */
public record BankAnswers(Books books, SettlementPlan plan, SettleProgress progress) {
    /** Creates a bookkeeper that shows no progress. The client stays open. */
    public BankAnswers(final SuanpanClient client, final SettlementPlan plan) {
        this(new Books(client), plan, SettleProgress.NONE);
    }

    /**
     * Applies an answer. Its rejections free money, unless statements decide the plan's payouts. If it has problems, the output directory
     * gets a list of them.
     *
     * @throws BadInputException if the file is not valid; nothing of it is booked
     * @throws SettleException   if the node does not answer
     * @throws IOException       if the file cannot be read
     */
    public AnswerReport apply(final Path file) throws IOException {
        return answer(file, true);
    }

    /** As {@link #apply}, but rejections and returns wait for {@link #confirm}. */
    public AnswerReport note(final Path file) throws IOException {
        return answer(file, false);
    }

    /**
     * Applies the statements of a day.
     *
     * @param proved newest date that has passed bank reconciliation. Up to the one that the first call names, lines only end open payouts:
     *     the books have all else
     */
    public AnswerReport note(final StatementLines lines, final LocalDate proved) throws IOException {
        return update(Path.of("statement-" + lines.day()), updater -> updater.apply(lines, proved));
    }

    /**
     * Gives back the payouts whose rejection or return is certain.
     *
     * @param agreed newest date on which the bank's balance agrees with the books, with all statements booked; null = the plan has none
     */
    public AnswerReport confirm(final LocalDate agreed) throws IOException {
        return update(Path.of("rejections"), updater -> updater.confirm(agreed, true));
    }

    /** Books an operator's decision on a payout, or on all payouts of a file that wait for one. */
    public AnswerReport decide(final PayoutNumber number, final Decision decision) throws IOException {
        return update(Path.of(number.toString()), updater -> updater.decide(number, decision));
    }

    private AnswerReport answer(final Path file, final boolean confirms) throws IOException {
        if (BankFiles.isOne(file)) {
            return notification(file);
        }
        return update(file, updater -> {
            try (AnswerFile answer = AnswerFile.read(file, plan, updater.problems)) {
                updater.apply(answer);
            }
            if (confirms && !updater.hasStatements()) {
                updater.confirm(null, false);
            }
        });
    }

    private AnswerReport notification(final Path file) throws IOException {
        try (StatementLines lines = new StatementLines(plan, null)) {
            final BankChargeClassifier ranked = new BankChargeClassifier(books, lines::add);
            BankFiles.like(plan.bank().answers().table()).read(file, entry -> {
                if (entry.booked() && entry.currency().equals(plan.currency())) {
                    ranked.accept(entry);
                }
            });
            ranked.flush();
            return update(file, updater -> updater.apply(lines, null));
        }
    }

    private AnswerReport update(final Path source, final Receiver<PayoutStatusUpdater> work) throws IOException {
        try (PayoutStatusUpdater updater = new PayoutStatusUpdater(books, plan, source, progress)) {
            work.take(updater);
            return updater.finish();
        }
    }
}
