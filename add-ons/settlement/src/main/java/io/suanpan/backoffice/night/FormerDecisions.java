package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.InputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves the decisions that release 0.7 has kept in the run's directory into the ledger. That release has taken decided items out of the
 * results, so they are put back. Each step can be repeated, and the old files are renamed last.
 */
record FormerDecisions(Books books, NightDirectory directory, NightReport report) {
    private static final String DECISIONS = "decisions.txt";

    /** Does nothing if the directory has no such files. */
    void carryOver(final List<ChannelReconciliation> all) throws IOException {
        final List<Path> files = Stream.concat(Stream.of(directory.file(DECISIONS)), all.stream()
            .flatMap(
                each -> Stream.of("corrected-%.txt", "corrections-%.ndjson", "withheld-%.csv").map(name -> file(name, each.channel()))))
            .filter(FileLookup::exists).toList();
        if (files.isEmpty()) {
            return;
        }
        final Set<String> lines = readDecisions();
        for (final ChannelReconciliation each : all) {
            putBack(each);
            adopt(each, lines);
        }
        for (final Path file : files) {
            Files.move(file, file.resolveSibling(file.getFileName() + ".old"), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private Set<String> readDecisions() throws IOException {
        if (!FileLookup.exists(directory.file(DECISIONS))) {
            return Set.of();
        }
        try (InputFile text = InputFile.open(directory.file(DECISIONS))) {
            return text.reader().lines().map(String::strip).collect(Collectors.toSet());
        }
    }

    private void putBack(final ChannelReconciliation reconciliation) throws IOException {
        final List<OpenItem> ended = readEnded(file("corrected-%.txt", reconciliation.channel()));
        final ChannelResults results = reconciliation.results();
        for (int age = 1; age <= Corrections.WATCHED_DAYS && !ended.isEmpty(); age++) {
            final LocalDate date = reconciliation.next().minusDays(age);
            final Map<Id128, OpenItem> items = new LinkedHashMap<>();
            results.read(date, item -> items.put(item.id(), item));
            final int before = items.size();
            ended.stream().filter(item -> !item.changed().isAfter(date)).forEach(item -> items.putIfAbsent(item.id(), item));
            if (items.size() > before && !date.isBefore(reconciliation.channel().firstDate())) {
                try (ItemFile old = results.open(date); ItemFile.Output file = new ItemFile.Output(results.items(date), old.origin())) {
                    for (final OpenItem item : items.values().stream().sorted(OpenItem.ORDER).toList()) {
                        file.add(item);
                    }
                    file.complete();
                }
            }
        }
    }

    /** A line has a state, transfers and an item. An item and its late row were two items then, and are none now. */
    private static List<OpenItem> readEnded(final Path file) throws IOException {
        final List<OpenItem> items = new ArrayList<>();
        final List<String> lines = NightDirectory.read(file).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            try {
                if (!lines.get(i).startsWith("DOUBTED")) {
                    items.add(OpenItem.ofLine(lines.get(i).split(" ", 3)[2]));
                }
            } catch (final RuntimeException e) {
                throw new BadInputException(file.toString(), i + 1L, "is damaged. Take the file from your backup");
            }
        }
        final Function<OpenItem, List<?>> key = item -> List.of(item.kind(), item.key().equals(Id128.ZERO) ? item.id() : item.key());
        final Map<List<?>, Long> sums = items.stream().collect(Collectors.toMap(key, OpenItem::owed, Long::sum));
        return items.stream().filter(item -> item.owed() == 0 || sums.get(key.apply(item)) != 0).toList();
    }

    private void adopt(final ChannelReconciliation reconciliation, final Set<String> lines) throws IOException {
        final Channel channel = reconciliation.channel();
        final LocalDate accepted = lines.stream().filter(line -> line.startsWith("accepted "))
            .map(line -> NightPlan.date(line.substring(line.indexOf(' ') + 1))).filter(Objects::nonNull).max(LocalDate::compareTo)
            .orElse(LocalDate.EPOCH);
        final Decisions decisions = new Decisions(books, channel, channel.firstDate());
        for (LocalDate date = channel.firstDate(); !date.isAfter(accepted); date = date.plusDays(1)) {
            reconciliation.exceptions().read(date).keySet().forEach(id -> decisions.note(Decisions.accepted(id)));
        }
        reconciliation.itemsOf(reconciliation.next().minusDays(1), item -> {
            final UUID id = Corrections.uuid(item.id());
            final Corrections.History history = new Corrections(books, channel).of(id);
            final boolean hasTransfers = !decisions.taken(id).isEmpty();
            final long uncorrected = item.owed() - history.amount();
            if (history.decides(item.owed())) {
                return;
            }
            if (lines.contains("cleared " + item.id() + ' ' + item.owed())) {
                decisions.book(history.next(), id, item.since(), Breaks.Choice.US, uncorrected, Map.of());
                report.add(NightReport.Outcome.DONE, item.since() + " " + channel.name() + ": the cleared " + item.describe() + " is now "
                    + "booked on suspense account " + channel.suspense() + ", with "
                    + channel.money().text(item.owed()));
            } else if (history.decidedFormerly(item.owed(), hasTransfers) && channel.suspense() != 0) {
                decisions.book(history.next(), id, item.since(), hasTransfers ? Breaks.Choice.MERCHANT : Breaks.Choice.US, 0, Map.of());
            } else if (lines.contains("waiting " + item.id() + ' ' + item.owed())
                || !item.changed().plusDays(item.mayArrive() ? channel.carryDays() : 0).isAfter(accepted)) {
                decisions.note(Decisions.waiting(history.next(), uncorrected == 0 ? item.owed() : uncorrected));
            }
        });
    }

    private Path file(final String pattern, final Channel channel) {
        return directory.file(pattern.replace("%", channel.name()));
    }
}
