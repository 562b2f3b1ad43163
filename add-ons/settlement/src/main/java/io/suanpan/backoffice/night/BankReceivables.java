package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.settle.AccountLists;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.Balances;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.file.FileLookup;
import java.io.IOException;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Compares what the channels of one currency owe by the books with what their bills leave due. For one run. */
final class BankReceivables {
    private final Bank bank;
    private final Books books;
    private final AccountLists accounts;
    private final NightDirectory directory;
    /** Channels by their account, which several can share. */
    private final Map<Long, List<ChannelReconciliation>> channels;
    /** Accounts with the code of a channel that have a balance; null = not read. */
    private Set<Long> receivables;

    /**
     * Open item of the bank reconciliation.
     *
     * @param undue part of the receivables that it leaves without evidence
     */
    record Item(String text, BigInteger undue) {}

    BankReceivables(final Bank bank, final Books books, final AccountLists accounts, final NightDirectory directory,
        final List<ChannelReconciliation> channels) {
        this.bank = bank;
        this.books = books;
        this.accounts = accounts;
        this.directory = directory;
        this.channels = channels.stream()
            .collect(Collectors.groupingBy(each -> each.channel().account(), TreeMap::new, Collectors.toList()));
    }

    /**
     * Lists what is open at the end of a date whose bills are all compared.
     *
     * @param total   sum of all receivables in the books
     * @param arrived money that the bank has by then, and the books only later
     */
    List<Item> open(final LocalDate date, final BigInteger total, final BigInteger arrived) throws IOException {
        final List<Item> items = new ArrayList<>();
        BigInteger unknown = total;
        BigInteger unbooked = arrived.max(BigInteger.ZERO);
        for (final long account : receivables()) {
            final List<ChannelReconciliation> own = channels.getOrDefault(account, List.of()).stream()
                .filter(each -> !each.channel().firstDate().isAfter(date)).toList();
            BigInteger due = BigInteger.valueOf(owes(account, date));
            unknown = unknown.subtract(due);
            if (own.isEmpty()) {
                add(items, "account " + account + " is no channel of this plan", due);
            }
            for (final ChannelReconciliation channel : own) {
                final LongSummaryStatistics losses = losses(channel, date);
                if (losses.getCount() > 0) {
                    items.add(new Item("rows of " + channel.channel().name() + " that do not match: " + losses.getCount(),
                        BigInteger.valueOf(losses.getSum())));
                }
                due = due.subtract(BigInteger.valueOf(losses.getSum()));
            }
            if (!own.isEmpty() && own.stream().allMatch(each -> remits(each, date))) {
                final BigInteger rest = due.subtract(BigInteger.valueOf(recent(own, date))).max(BigInteger.ZERO);
                add(items, "no recent bill of " + own.getFirst().channel().name() + " leaves it due", rest.subtract(unbooked));
                unbooked = unbooked.subtract(rest).max(BigInteger.ZERO);
            }
        }
        add(items, "other accounts are no channels of this plan", unknown);
        return items;
    }

    /** Reports each channel whose remittance is overdue. Returns the dates of the oldest such bills, by the channels' accounts. */
    Map<Long, LocalDate> overdue(final LocalDate last, final NightReport report) throws IOException {
        final Map<Long, LocalDate> dates = new HashMap<>();
        for (final List<ChannelReconciliation> own : channels.values()) {
            final long excess = own.stream().allMatch(each -> remits(each, last)) ? excess(own, last) : 0;
            final NavigableMap<LocalDate, Long> bills = new TreeMap<>();
            for (final ChannelReconciliation each : excess > 0 ? own : List.<ChannelReconciliation>of()) {
                unpaid(each, bank.rules().from(), last).headMap(last.minusDays(BankReconciliation.patienceDays(bank)), true)
                    .forEach((date, amount) -> bills.merge(date, amount, Long::sum));
            }
            // An operator has booked the remittances of the older ones.
            long amount = 0;
            final Channel channel = own.getFirst().channel();
            while (amount < excess && !bills.isEmpty()) {
                dates.put(channel.account(), bills.lastKey());
                amount = Math.min(excess, amount + bills.pollLastEntry().getValue());
            }
            if (amount > 0) {
                tell(channel, dates.get(channel.account()), amount, report);
            }
        }
        return dates;
    }

    private void tell(final Channel channel, final LocalDate date, final long amount, final NightReport report) {
        final String subject = date + " " + channel.name() + ": ";
        report.stop(NightStep.PROVED, date);
        report.add(NightReport.Outcome.STOPPED, subject + "no statement has the remittance of "
            + bank.money().text(amount) + ", so no further money of this channel is confirmed");
        report.task(subject + "ask the channel for its remittance. If another amount has come, book the bill's amount from account "
            + bank.rules().mirror() + " to " + channel.account() + ", and the difference from your costs to " + bank.rules().mirror(),
            report.command("night"));
    }

    /** Amount that a channel's account owes beyond its open items and its recent bills. Any booking by hand lowers it. */
    private long excess(final List<ChannelReconciliation> own, final LocalDate last) throws IOException {
        final long account = own.getFirst().channel().account();
        final LocalDate closed = own.stream().map(each -> each.next().minusDays(1)).reduce(last, (a, b) -> a.isBefore(b) ? a : b);
        if (own.stream().anyMatch(each -> closed.isBefore(each.channel().firstDate()))) {
            return 0;
        }
        final long[] excess = {owes(account, closed) - recent(own, last)};
        for (final ChannelReconciliation each : own) {
            excess[0] += uncorrected(each, closed).values().stream().mapToLong(Long::longValue).sum();
        }
        if (excess[0] > 0) {
            new AccountRows(books, bank.rules().mirror()).read(closed.plusDays(1), LocalDate.MAX, row -> {
                if (row.debitAccountId() == account || row.creditAccountId() == account) {
                    excess[0] -= ItemsInTransit.posted(row, bank.rules().mirror());
                }
            });
        }
        return excess[0];
    }

    /** Sum of the unpaid bills up to a date that are not overdue on it. */
    private long recent(final List<ChannelReconciliation> own, final LocalDate date) throws IOException {
        long sum = 0;
        for (final ChannelReconciliation each : own) {
            sum += unpaid(each, date.minusDays(BankReconciliation.patienceDays(bank) - 1), date).values().stream()
                .mapToLong(Long::longValue).sum();
        }
        return sum;
    }

    /** Bills of some dates that no statement up to the last of them has paid. A file marks those that 0.7.0 has accepted as paid. */
    private NavigableMap<LocalDate, Long> unpaid(final ChannelReconciliation channel, final LocalDate first, final LocalDate last)
        throws IOException {
        final NavigableMap<LocalDate, Long> bills = BankBookings.unpaid(channel, first, last,
            BankBookings.credits(bank, directory, first, last));
        bills.entrySet().removeIf(bill -> bill.getValue() <= 0
            || FileLookup.exists(directory.file(bill.getKey(), "remitted-" + channel.channel().name() + ".txt")));
        return bills;
    }

    /**
     * One amount for each item that is open at the end of a date: what the books have more than the bills. A posting that was carried over
     * is no item once the next bills have brought its row.
     */
    private LongSummaryStatistics losses(final ChannelReconciliation channel, final LocalDate date) throws IOException {
        final int carryDays = channel.channel().carryDays();
        final LocalDate later = date.plusDays(carryDays).isBefore(channel.next()) ? date.plusDays(carryDays) : channel.next().minusDays(1);
        final Set<Id128> stillOpen = new HashSet<>();
        channel.itemsOf(later, item -> stillOpen.add(item.id()));
        final Map<OpenItem, Long> items = uncorrected(channel, date);
        items.keySet()
            .removeIf(item -> item.isOnlyOurs() && item.since().plusDays(carryDays).isAfter(date) && !stillOpen.contains(item.id()));
        return items.values().stream().mapToLong(owed -> Math.max(0, -owed)).summaryStatistics();
    }

    /** Items at the end of a date, each with what the channel owes beyond the books and the corrections up to that date. None has 0. */
    private Map<OpenItem, Long> uncorrected(final ChannelReconciliation channel, final LocalDate date) throws IOException {
        final List<OpenItem> items = new ArrayList<>();
        channel.itemsOf(date, items::add);
        final Iterator<Corrections.History> histories = new Corrections(books, channel.channel())
            .of(items.stream().map(item -> Corrections.uuid(item.id())).toList()).iterator();
        final Map<OpenItem, Long> rests = new HashMap<>();
        for (final OpenItem item : items) {
            rests.put(item, item.owed() - histories.next().records().stream().filter(record -> !record.bookDate().isAfter(date))
                .mapToLong(record -> Corrections.taken(record, channel.channel().account())).sum());
        }
        rests.values().removeIf(rest -> rest == 0);
        return rests;
    }

    private Set<Long> receivables() throws IOException {
        if (receivables == null) {
            final Set<Long> ids = new TreeSet<>();
            for (final int code : bank.receivableCodes()) {
                accounts.read(bank.money().ledger(), code, false, some -> LongStream.of(some).forEach(ids::add));
            }
            books.accounts(channels.keySet().stream().mapToLong(Long::longValue).toArray()).stream()
                .filter(account -> account != null && bank.receivableCodes().contains(account.code()))
                .forEach(account -> ids.add(account.id()));
            receivables = ids;
        }
        return receivables;
    }

    /** Returns true if the bank's statements show which bills of a channel are paid. */
    private boolean remits(final ChannelReconciliation channel, final LocalDate date) {
        return bank.rules() != null && bank.rules().channels().contains(channel.channel()) && !date.isBefore(bank.rules().from());
    }

    private long owes(final long account, final LocalDate date) {
        final Balances closing = books.read(Balances.at(account, date));
        return closing == null ? 0 : closing.debitsPosted() - closing.creditsPosted();
    }

    private static void add(final List<Item> items, final String text, final BigInteger undue) {
        if (undue.signum() > 0) {
            items.add(new Item(text, undue));
        }
    }
}
