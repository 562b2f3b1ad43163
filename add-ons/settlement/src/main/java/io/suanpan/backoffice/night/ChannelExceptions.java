package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.BillFile;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.engine.acts.NightNote.Step;
import io.suanpan.engine.file.FileLookup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/**
 * Exceptions of one channel: findings that can hide money although all rows match. Each needs an operator until its date is accepted, or
 * the plan ignores its kind. They change neither settlement, bank reconciliation nor the exit code, on which released scripts rely. Only a
 * failed row whose sale was not found stops the settlement.
 */
final class ChannelExceptions {
    private static final String NO_TOTALS = "no-totals";
    private static final String FOREIGN_FEES = "foreign-fees";
    private static final String FAILED_ROWS = "failed-rows";
    static final String REPEATS = "repeats";
    /** Words of the setting {@code ignore}. Each line of a date's file begins with one. */
    static final List<String> KINDS = List.of(NO_TOTALS, FOREIGN_FEES, REPEATS, FAILED_ROWS);

    private final Channel channel;
    private final Books books;
    private final NightDirectory directory;

    ChannelExceptions(final Channel channel, final Books books, final NightDirectory directory) {
        this.channel = channel;
        this.books = books;
        this.directory = directory;
    }

    /**
     * Keeps the exceptions of a date, after its bill and its rows were read.
     *
     * @param hasUnknownFailures true if a failed row can be that of a posting which the search has not reached
     */
    void write(final LocalDate date, final List<BillFile> bill, final DuplicatePayments repeats, final boolean hasUnknownFailures)
        throws IOException {
        final List<String> lines = new ArrayList<>();
        if (bill.stream().anyMatch(file -> file.format().isOpenEnded())) {
            lines.add(NO_TOTALS);
        }
        if (bill.stream().anyMatch(file -> file.format().hasForeignFees())) {
            lines.add(FOREIGN_FEES);
        }
        if (hasUnknownFailures) {
            lines.add(FAILED_ROWS);
        }
        repeats.found().forEach(reference -> lines.add(REPEATS + ' ' + reference));
        if (repeats.hasGivenUp()) {
            lines.add(REPEATS);
        }
        if (lines.isEmpty()) {
            Files.deleteIfExists(file(date));
        } else {
            NightDirectory.write(file(date), String.join("\n", lines) + '\n');
        }
    }

    /** Reports the exceptions that remain of the dates before {@code next}. */
    void review(final LocalDate next, final NightReport report) throws IOException {
        final LocalDate accepted = directory.accepted();
        for (final LocalDate date : report.dates()) {
            if (!date.isAfter(accepted) || !date.isBefore(next) || !FileLookup.exists(file(date))) {
                continue;
            }
            for (final String line : Files.readAllLines(file(date))) {
                final String[] words = line.split(" ", 2);
                if (!channel.ignored().contains(words[0])
                    && (words.length == 1 || new DuplicatePayments(channel, books, date).isRepeated(words[1]))) {
                    report.add(NightReport.Outcome.DONE, date + " " + channel.name() + ": NEEDS A PERSON: " + text(words)
                        + ", and add --accept " + date + ". To turn this check off, add " + words[0] + " to the channel's setting ignore");
                    report.stop(Step.DIFFERENCES, date);
                    report.accept(channel.name() + ": check the exception " + words[0] + ", and accept it", date);
                }
            }
        }
    }

    /** First of some dates that has failed rows whose sales were not found; the last of all dates if there is none. */
    LocalDate firstUnsearched(final List<LocalDate> dates) throws IOException {
        final LocalDate accepted = directory.accepted();
        for (final LocalDate date : channel.ignored().contains(FAILED_ROWS) ? List.<LocalDate>of() : dates) {
            if (date.isAfter(accepted) && FileLookup.exists(file(date)) && Files.readAllLines(file(date)).contains(FAILED_ROWS)) {
                return date;
            }
        }
        return LocalDate.MAX;
    }

    /** Name of the file of a date. */
    static String name(final Channel channel) {
        return "doubts-" + channel.name() + ".txt";
    }

    private static String text(final String[] words) {
        return switch (words[0]) {
            case NO_TOTALS -> "the bill has no totals, so it can lack its last rows. Compare its sum with the channel's";
            case FOREIGN_FEES -> "the bill's fees in other currencies are left out. Book them yourself";
            case FAILED_ROWS -> "the bill has failed rows, and not all earlier postings were searched for their keys. Check that no "
                + "earlier bill has paid them";
            default -> words.length > 1 ? "the reference " + words[1] + " was paid more than once. Refund the duplicates, or check it"
                : "not all references were searched for repeats. Read the SQL view repeated_references";
        };
    }

    private Path file(final LocalDate date) {
        return directory.file(date, name(channel));
    }
}
