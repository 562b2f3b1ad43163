package io.suanpan.backoffice.night;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.stored.Books;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Exceptions of one channel: findings that can hide money although all rows match. Each stops the money in question until an operator
 * accepts it, or the plan ignores its kind. A date's file has a line for each: its kind, and then its subject.
 */
record ChannelExceptions(Channel channel, Books books, NightDirectory directory) {
    static final String NO_TOTALS = "no-totals";
    static final String FOREIGN_FEES = "foreign-fees";
    static final String FAILED_ROWS = "failed-rows";
    static final String REPEATS = "repeats";
    static final String OTHER_CURRENCY = "other-currency";
    /** Its subject is a transfer code, which pairs of an account and an amount follow. */
    static final String UNBILLED = "unbilled";

    /** Words of the setting {@code ignore}. */
    static final List<String> KINDS = List.of(NO_TOTALS, FOREIGN_FEES, REPEATS, FAILED_ROWS, OTHER_CURRENCY, UNBILLED);

    /** Replaces the exceptions of a date. */
    void write(final LocalDate date, final Collection<String> lines) throws IOException {
        if (lines.isEmpty()) {
            Files.deleteIfExists(file(date));
        } else {
            NightDirectory.write(file(date), String.join("\n", lines) + '\n');
        }
    }

    /** Ids of the exceptions of a date, with their lines. */
    Map<UUID, String> read(final LocalDate date) throws IOException {
        final Map<UUID, String> lines = new LinkedHashMap<>();
        for (final String line : NightDirectory.read(file(date)).lines().toList()) {
            final String key = line.startsWith(UNBILLED) ? line.split(" ", 3)[1] : line;
            lines.put(BillRules.id("suanpan exception " + channel.account() + ' ' + date + ' ' + key), line);
        }
        return lines;
    }

    /** Finds those that remain of the dates before {@code next}, and adds the ids of all to a set. */
    List<Break> review(final Decisions decisions, final LocalDate next, final Set<UUID> reviewed) throws IOException {
        final List<Break> findings = new ArrayList<>();
        for (LocalDate date = channel.firstDate(); date.isBefore(next); date = date.plusDays(1)) {
            for (final Map.Entry<UUID, String> line : read(date).entrySet()) {
                reviewed.add(line.getKey());
                final String[] words = line.getValue().split(" ", 2);
                if (!channel.ignored().contains(words[0]) && !decisions.has(Decisions.accepted(line.getKey()))) {
                    finding(line.getKey(), date, words[0], words.length > 1 ? words[1] : "").ifPresent(findings::add);
                }
            }
        }
        return findings;
    }

    /** An exception that knows its accounts withholds from those. Any other stops the channel, unless it concerns only our own fees. */
    private Optional<Break> finding(final UUID id, final LocalDate date, final String kind, final String subject) {
        final Map<Long, Long> amounts = new LinkedHashMap<>();
        final String[] words = subject.split(" ", -1);
        if (kind.equals(UNBILLED)) {
            IntStream.range(0, words.length / 2).forEach(i -> amounts.put(Long.valueOf(words[2 * i + 1]), Long.valueOf(words[2 * i + 2])));
        } else if (kind.equals(REPEATS) && !subject.isEmpty()) {
            amounts.putAll(new DuplicatePayments(channel, books, date).surplus(subject));
            if (amounts.isEmpty()) {
                return Optional.empty();
            }
        }
        final List<Claim> claims = amounts.entrySet().stream().map(each -> new Claim(each.getKey(), each.getValue(),
            Claim.Cause.SALE_NOT_CONFIRMED, date, Claim.NONE, channel.account(), id, 0, date)).toList();
        final String text = switch (kind) {
            case NO_TOTALS -> "the bill has no totals, so it can lack its last rows. Compare its sum with the channel's";
            case FOREIGN_FEES -> "the bill's fees in other currencies are left out. Book them yourself";
            case FAILED_ROWS -> "the bill has failed rows, and not all earlier postings were searched for their keys. Check that no "
                + "earlier bill has paid them";
            case OTHER_CURRENCY -> "a row in another currency names our order " + subject + ". Book what it has taken";
            case UNBILLED -> "the channel's account has paid merchants with code " + words[0] + ", which no row is compared with. Check "
                + "that the channel owes that money";
            default -> subject.isEmpty() ? "not all references were searched for repeats. Read the SQL view repeated_references"
                : "the reference " + subject + " was paid more than once. Refund the duplicates, or check it";
        };
        return Optional.of(new Break(id, channel.name(), Break.State.EXCEPTION, date,
            text + ". If the answer is the same each day, add " + kind + " to channels." + channel.name() + ".ignore",
            channel.money().ledger(), 0, Map.of(), false, id, null, 0, claims, claims.isEmpty() && !kind.equals(FOREIGN_FEES)));
    }

    private Path file(final LocalDate date) {
        return directory.file(date, "doubts-" + channel.name() + ".txt");
    }
}
