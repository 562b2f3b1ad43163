package io.suanpan.backoffice.night;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.input.bill.Worded;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Lists the breaks of the end-of-day plan, and decides one by its id. A decision makes its bookings, all or none, under ids that follow
 * from the break. So it can be killed and repeated. One thread.
 *
 * @param today current book date of the ledger
 */
public record Breaks(Books books, NightPlan plan, LocalDate today, ReconcileProgress progress) {
    /** Decision on a break. */
    public enum Choice implements Worded {
        /** The channel is right, so the merchants are charged or credited. */
        MERCHANT,
        /** The merchants keep what the books show. The amount stays on the suspense account. */
        US,
        /** It stays open and withheld, but stops nothing and fires no alert. */
        WAIT
    }

    /** Lists the breaks of the bills that the end-of-day run has compared, oldest first. Changes nothing. */
    public List<Break> list() throws IOException {
        try (NightDirectory directory = NightDirectory.forReading(plan)) {
            final NightReport report = new NightReport(plan, today);
            final Channels channels = new Channels(books, plan, directory, report);
            channels.review(false);
            requireReviewed(channels, report);
            return Stream.concat(channels.abandoned().stream(), channels.findings().stream()).toList();
        }
    }

    /**
     * Decides a break, and tells the settlements. Returns what was done, for people.
     *
     * @throws BadInputException if there is no such break, or it cannot be decided so
     * @throws SettleException   if the ledger declines a booking. Nothing is booked then
     */
    public String decide(final String id, final Choice choice) throws IOException {
        final UUID wanted = id.strip().matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}") ? UUID.fromString(id.strip())
            : Claim.NONE;
        try (NightDirectory directory = NightDirectory.open(plan)) {
            final NightReport report = new NightReport(plan, today);
            final Channels channels = new Channels(books, plan, directory, report);
            // A decision must rest on all bills that have come.
            channels.reconcile(report.newest(), days(), progress);
            channels.review(true);
            final String done = decide(channels, wanted, choice);
            if (done == null) {
                requireReviewed(channels, report);
                throw new BadInputException("--decide: " + BadInputException.quote(id) + " is not the id of an open break. Nothing was "
                    + "done; suanpan breaks lists the ids");
            }
            channels.review(true);
            channels.publish(_ -> true); // only the run knows whether a channel is overdue
            channels.list();
            return done;
        }
    }

    /** Null = no break has had the id. */
    private String decide(final Channels channels, final UUID id, final Choice choice) throws IOException {
        for (final ChannelReview review : channels.reviews) {
            for (final Break each : review.findings) {
                if (each.id().equals(id)) {
                    return each.text() + System.lineSeparator() + decide(channels, review, each, choice);
                }
            }
        }
        final boolean isDecided = !id.equals(Claim.NONE) && Corrections.choice(books.record(id)) != null;
        for (final Break each : channels.findings()) {
            if (!isDecided && id.equals(each.item())) { // a correction by hand has used its first id
                throw new BadInputException("--decide " + id + ": this break is still open, and now has the id " + each.id()
                    + ". Nothing was done");
            }
        }
        channels.abandoned().forEach(each -> require(!each.id().equals(id), each, each.subject()));
        final boolean hasEnded = isDecided
            || (!id.equals(Claim.NONE) && channels.reviews.stream().anyMatch(each -> each.reviewed.contains(id)));
        return hasEnded ? "this was decided or booked before; nothing is booked again" : null;
    }

    private String decide(final Channels channels, final ChannelReview review, final Break found, final Choice choice)
        throws IOException {
        if (found.state() == Break.State.EXCEPTION) {
            require(choice == Choice.US, found, "an exception has no amount. Check it, and accept it with --as us");
            review.decisions().note(Decisions.accepted(found.id()));
            return "it is accepted. The next run confirms its money";
        }
        if (choice == Choice.WAIT) {
            review.decisions().note(Decisions.waiting(found.id(), found.owed()));
            return "it stays open, and needs no operator. What is withheld stays withheld";
        }
        if (choice == Choice.MERCHANT && review.book(found.item())) {
            return "it is booked on its order";
        }
        if (choice == Choice.MERCHANT) {
            require(found.rows() == null || !found.rows().isPending(), found, "one side is still pending");
            require(!review.isGuess(found.item()), found, "no merchant is known for each part of it, because it was mixed with other money "
                + "and passed on. Let it wait, or book the step on its order. Without an order, reverse the sale and what it has passed "
                + "on, close the date, and decide both breaks --as us");
            require(!found.dues().isEmpty() || (found.withheld() == 0 && !found.id().equals(found.item())), found,
                "no merchant is known for it. Book its counterpart yourself, or put back its bill, or decide it --as us");
            channels.withholdGains(review, found, days());
        }
        review.decisions().book(found.id(), found.item(), found.since(), choice, found.uncorrected(),
            choice == Choice.MERCHANT ? found.dues() : Map.of());
        return "it is booked through suspense account " + review.reconciliation.channel().suspense()
            + (choice == Choice.US && found.withheld() > 0 ? ". The next run releases what was withheld" : "");
    }

    private DayPostings days() {
        return new DayPostings(plan.directory().resolve("postings"), progress);
    }

    private static void requireReviewed(final Channels channels, final NightReport report) {
        if (channels.reviews.size() < channels.all.size()) {
            throw new SettleException("the breaks are not known: "
                + Objects.requireNonNullElse(report.worst(), "the directory lacks results. Run suanpan night first"));
        }
    }

    private static void require(final boolean condition, final Break found, final String fix) {
        if (!condition) {
            throw new BadInputException("--decide " + found.id() + ": " + fix + ". Nothing was done");
        }
    }
}
