package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.input.bill.BillFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.function.Consumer;

/** Results of one channel in the run's directory, by book date. They are a cache: the bills and the ledger make them again. */
record ChannelResults(Channel channel, NightDirectory directory) {
    /** File of the items that are open after a date. It exists once the date is compared. */
    Path items(final LocalDate date) {
        return directory.file(date, channel.name() + ".items.gz");
    }

    /** File of the amount that the bill of a date leaves the channel to pay. */
    Path due(final LocalDate date) {
        return directory.file(date, "due-" + channel.name() + ".txt");
    }

    /** First date that is not compared. */
    LocalDate next() {
        LocalDate next = channel.firstDate();
        while (FileLookup.exists(items(next))) {
            next = next.plusDays(1);
        }
        return next;
    }

    /** Passes on the items that were open at the end of a compared date, decided or not. */
    void read(final LocalDate date, final Consumer<OpenItem> reader) throws IOException {
        try (ItemFile file = open(date)) {
            for (OpenItem item = next(file); item != null; item = next(file)) {
                reader.accept(item);
            }
        }
    }

    /** Null = the date is before the channel's first. */
    ItemFile open(final LocalDate date) throws IOException {
        return date.isBefore(channel.firstDate()) ? null : new ItemFile(items(date));
    }

    /** Null = there are no more. Earlier releases have left WeChat Pay's refunds pending. */
    OpenItem next(final ItemFile file) throws IOException {
        for (OpenItem item = file == null ? null : file.next(); item != null; item = file.next()) {
            final OpenItem present = channel.format().format() == BillFormat.WECHAT ? item.withoutPending() : item;
            if (present != null) {
                return present;
            }
        }
        return null;
    }

    /** A bill that was moved away has not changed. The settings are null if they do not count for the date. */
    boolean isOutdated(final LocalDate date, final String settings) throws IOException {
        final DayBill bill = DayBill.of(channel, date);
        if (bill.files().isEmpty() || bill.missing() != null) {
            return false;
        }
        try (ItemFile file = open(date)) {
            final ItemFile.Origin origin = file.origin();
            return (!origin.stamp().equals(bill.stamp()) && !origin.bill().equals(bill.hash()))
                || (settings != null && !origin.settings().equals(settings));
        }
    }

    boolean hasItems(final LocalDate date) throws IOException {
        try (ItemFile file = open(date)) {
            return next(file) != null;
        }
    }

    /** Deletes the results from a date on. Newest first, because the process can be killed. */
    void forget(final LocalDate first, final LocalDate today) throws IOException {
        directory.forgetProofs(channel.money().ledger(), first, today);
        for (LocalDate date = today; !date.isBefore(first); date = date.minusDays(1)) {
            Files.deleteIfExists(items(date));
        }
    }
}
