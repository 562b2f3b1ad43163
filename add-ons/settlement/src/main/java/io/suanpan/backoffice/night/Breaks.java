package io.suanpan.backoffice.night;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.reconcile.WorkDirectory;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.backoffice.settle.stored.Withholding;
import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.Id128;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Lists the breaks of the end-of-day plan, and decides one by its id. A decision makes its bookings, all or none, under ids that follow
 * from the break. So it can be killed and repeated. One thread.
 */
public final class Breaks {
    private final Books books;
    private final NightPlan plan;
    private final LocalDate today;
    private final ReconcileProgress progress;

    /** Decision on a break. */
    public enum Choice {
        /** The channel is right, so the merchants are charged or credited. */
        MERCHANT,
        /** The merchants keep what the books show. The amount stays on the suspense account. */
        US,
        /** It stays open and withheld, but stops nothing and fires no alert. */
        WAIT
    }

    /**
     * Opens the breaks. The client stays open.
     *
     * @param today current book date of the ledger
     */
    public Breaks(final SuanpanClient client, final NightPlan plan, final LocalDate today, final ReconcileProgress progress) {
        this.books = new Books(client);
        this.plan = plan;
        this.today = today;
        this.progress = progress;
    }

    /** Lists the breaks of the bills that the end-of-day run has compared, oldest first. Changes nothing. */
    public List<Break> list() throws IOException {
        try (WorkDirectory work = new WorkDirectory(null);
            NightDirectory directory = NightDirectory.draft(plan, work.path(), today.minusDays(1))) {
            final NightReport report = new NightReport(plan.firstDate(), today);
            final Channels channels = new Channels(books, plan, directory, report, settled());
            channels.all.forEach(ChannelReconciliation::trust);
            review(channels, report);
            plan.plans().forEach(each -> channels.withholding(each, Withholding.current(books, new Runs(books, each.controlAccount()))));
            return channels.breaks();
        }
    }

    /**
     * Decides a break, and tells the settlements. Returns what was done, for people.
     *
     * @throws BadInputException if there is no such break, or it cannot be decided so
     * @throws SettleException   if the ledger declines a booking. Nothing is booked then
     */
    public String decide(final String id, final Choice choice) throws IOException {
        final String wanted = id.strip().toLowerCase(Locale.ROOT);
        try (NightDirectory directory = new NightDirectory(plan.directory())) {
            final Channels channels = refresh(directory);
            final Break found = channels.breaks().stream().filter(each -> each.id().toString().equals(wanted)).findAny().orElse(null);
            if (found == null && directory.has(choice, wanted)) {
                return "this was decided before; nothing is booked again";
            }
            if (found == null) {
                throw new BadInputException(
                    "--decide: " + BadInputException.quote(id) + " is not the id of an open break. Nothing was done; "
                        + "suanpan breaks lists the ids");
            }
            final String done = decide(channels, found, choice);
            directory.decide(choice, Map.of(found.id(), found.owed()));
            refresh(directory);
            return found.text() + System.lineSeparator() + done;
        }
    }

    /** A decision must rest on all bills that have come. */
    private Channels refresh(final NightDirectory directory) throws IOException {
        final NightReport report = new NightReport(plan.firstDate(), today);
        final Channels channels = new Channels(books, plan, directory, report, settled());
        channels.reconcile(report.newest(), new DayPostings(plan.directory().resolve("postings"), progress), progress);
        review(channels, report);
        for (final Plan each : plan.plans()) {
            channels.inform(each);
        }
        channels.writeLists();
        return channels;
    }

    private static void review(final Channels channels, final NightReport report) {
        channels.review();
        if (!channels.isChecked()) {
            throw new SettleException("the breaks are not known: " + report.worst());
        }
    }

    private LocalDate settled() {
        return plan.plans().stream().map(each -> Channels.settled(books, each)).min(LocalDate::compareTo).orElse(today.minusDays(2));
    }

    private String decide(final Channels channels, final Break found, final Choice choice) throws IOException {
        if (found.state() == Break.State.UNRECONCILED) {
            require(choice == Choice.US, found, "a channel can only be decided --as us, which pays these dates by the books");
            return "these dates are now paid by the books. What is withheld stays withheld";
        }
        if (choice == Choice.WAIT) {
            return "it stays open, and does not stop settlement. What is withheld stays withheld";
        }
        final OpenBreaks review = channels.openBreaks.stream().filter(each -> each.channel().name().equals(found.channel())).findAny()
            .orElse(null);
        final Exposures.Exposure exposure = review == null ? null
            : review.undecided().stream().filter(each -> each.item.id().equals(Id128.of(found.id()))).findAny().orElse(null);
        require(exposure == null || !exposure.item.kind().isSummed(), found,
            "book a day's fees or remittances with their own transfer code");
        require(choice == Choice.US || exposure == null || exposure.corrections.records().stream().allMatch(review::isInSuspense), found,
            "its correction is not on a suspense account of the channel, so a merchant may have been charged on another. Check that, and "
                + "transfer what is missing yourself");
        final Transfer stray = choice == Choice.MERCHANT && review != null && (exposure == null || !exposure.isUnexplained)
            ? review.stray(found) : null;
        if (stray != null) {
            require(false, found, "transfer " + stray.id() + " between a merchant and the suspense account belongs to no break, so it may "
                + "be meant for this one. Refund that transfer and decide again, or transfer the rest yourself");
        }
        if (choice == Choice.MERCHANT && exposure != null && exposure.rest == exposure.item.owed() && exposure.corrections.amount() == 0
            && !exposure.isTouched
            && review.book(exposure.item)) {
            return "it is booked on its order";
        }
        // After a lost directory, a correction ends its item at the pending row already.
        final boolean canBook = review != null && review.channel().suspense() != 0
            && (exposure == null || exposure.item.isCorrectable() || exposure.state == Break.State.IN_SUSPENSE);
        if (choice == Choice.US && !canBook) {
            return "nothing is withheld for it any more. Nothing is booked: " + obstacle(review, exposure);
        }
        require(canBook, found, canBook ? "" : obstacle(review, exposure));
        require(choice == Choice.US || !(exposure == null ? found.dues().isEmpty() : exposure.merchants.isEmpty() && exposure.rest != 0),
            found,
            "no merchant is known for it. Book its counterpart yourself, or decide it --as us");
        return book(review, found, exposure, choice == Choice.MERCHANT ? found.dues() : Map.of());
    }

    private static String obstacle(final OpenBreaks review, final Exposures.Exposure exposure) {
        if (review == null) {
            return "its channel is not in this plan";
        }
        return exposure != null && !exposure.item.isCorrectable() ? "one side is still pending"
            : "the plan has no channels." + review.channel().name() + ".suspense";
    }

    /** Books the correction that an item lacks, and the transfers of its merchants. The exposure is null for a kept claim. */
    private String book(final OpenBreaks review, final Break found, final Exposures.Exposure exposure, final Map<Long, Long> dues) {
        final Channel channel = review.channel();
        final Corrections.Booked corrections = review.reconciliation().corrections().booked(found.id());
        // A kept gain whose item is a loss is a merchant's transfer that a bill has made needless.
        final boolean hasEnded = found.owed() < 0 && found.withheld() == 0;
        final long rest = exposure != null ? exposure.uncorrected : (hasEnded ? 0 : found.owed()) - corrections.amount();
        // A kept claim without an amount does not tell what its corrections lack.
        final boolean isKnown = exposure != null || found.owed() != 0;
        final List<Command> commands = new ArrayList<>();
        if (rest != 0 && isKnown) {
            final Command correction = Command.transfer().id(Corrections.uuid(corrections.next()))
                .debitAccountId(rest > 0 ? channel.account() : channel.suspense())
                .creditAccountId(rest > 0 ? channel.suspense() : channel.account()).amount(Math.abs(rest)).ledger(channel.money().ledger())
                .code(channel.correctionCode()).userData128(Corrections.uuid(exposure == null ? Id128.ZERO : exposure.item.key()));
            commands.add(corrections.next().equals(Id128.of(found.id())) ? SuspenseTransfers.mark(channel, found, correction) : correction);
        }
        dues.forEach((account, due) -> {
            // A kept claim does not know whether a killed decision has made its transfer.
            final long made = exposure == null ? SuspenseTransfers.taken(SuspenseTransfers.decided(books, found.id(), account), account)
                : 0;
            require(made == 0 || made == due, found, "it was decided before. Let the end-of-day run compare its bills again");
            if (made == 0) {
                commands.add(due < 0 ? commands.size() : 0, SuspenseTransfers.transfer(books, channel, found, account, due));
            }
        });
        final Outcome outcome = commands.isEmpty() ? null : books.send(Chain.of(commands));
        if (outcome != null && outcome.status() != Outcome.Status.SUCCEEDED) {
            throw new SettleException("the ledger has declined the bookings as " + outcome.text() + ". Nothing is booked, and what is "
                + "withheld stays withheld. If the merchant has too little money, decide again when it has enough");
        }
        return "transfers booked: " + commands.size() + ", through suspense account " + channel.suspense();
    }

    private static void require(final boolean condition, final Break found, final String fix) {
        if (!condition) {
            throw new BadInputException("--decide " + found.id() + ": " + fix + ". Nothing was done");
        }
    }
}
