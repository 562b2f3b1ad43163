package io.suanpan.backoffice.night;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.stored.Books;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Items of a channel's account that the ledger knows, and the present bills do not have. Such an item has ended only if its bill was
 * compared, and no correction stands for it. So a lost directory, or a replaced bill, releases nothing that lacks evidence.
 *
 * @param reviews those of all channels with the account
 */
record AbsentItems(Books books, List<ChannelReview> reviews) {
    /** Adds findings to the reviews. Returns the items whose earlier claims end, unless a finding has them again. */
    Set<UUID> review(final List<Claim> earlier, final LocalDate today) throws IOException {
        final Set<UUID> reviewed = new HashSet<>();
        reviews.forEach(review -> reviewed.addAll(review.reviewed));
        for (final ChannelReview review : reviews.stream().filter(ChannelReview::isWhole).toList()) {
            for (final Map.Entry<UUID, LocalDate> decided : review.decisions().items().entrySet()) {
                final boolean isWatched = !decided.getValue().plusDays(Corrections.WATCHED_DAYS).isBefore(today);
                if (isWatched && !reviewed.contains(decided.getKey()) && isCompared(decided.getKey(), decided.getValue())) {
                    reviewed.add(decided.getKey());
                    reopen(review, decided.getKey(), decided.getValue());
                }
            }
        }
        final Map<UUID, List<Claim>> rest = earlier.stream().filter(claim -> !reviewed.contains(claim.item()))
            .collect(Collectors.groupingBy(Claim::item, LinkedHashMap::new, Collectors.toList()));
        final Iterator<Corrections.History> histories = corrections(reviews.getFirst()).of(List.copyOf(rest.keySet())).iterator();
        for (final List<Claim> claims : rest.values()) {
            final Claim claim = Collections.max(claims, Comparator.comparingLong(each -> Math.abs(each.owed())));
            final Corrections.History history = histories.next();
            final boolean isCompared = isCompared(claim.item(), claim.changed());
            final long owed = isCompared ? 0 : claim.owed();
            // Release 0.7 has withheld transfers by hand under their own ids, of which no bill knows.
            final boolean hasEnded = isCompared && history.records().isEmpty() && history.next().equals(claim.item());
            if (hasEnded || history.decides(owed) || reviews.getFirst().decisions().has(Decisions.accepted(claim.item()))) {
                reviewed.add(claim.item());
            } else if (isCompared && !history.records().isEmpty()) {
                reviewed.add(claim.item());
                reopen(reviews.getFirst(), claim.item(), claim.changed());
            } else {
                keep(claim, claims, history, owed);
            }
        }
        return reviewed;
    }

    /** A late row or a replaced bill has ended a decided item, so all that its decisions have booked must go back. */
    private void reopen(final ChannelReview review, final UUID item, final LocalDate since) {
        final Corrections.History history = corrections(review).of(item);
        if (history.decides(0)) {
            return;
        }
        final Map<Long, Long> dues = new LinkedHashMap<>(review.decisions().taken(item));
        dues.replaceAll((_, taken) -> -taken);
        dues.values().removeIf(due -> due == 0);
        // Without a merchant, a claim of nobody keeps the break in the ledger.
        final List<Claim> claims = (dues.isEmpty() ? Map.of(0L, 0L) : dues).entrySet().stream()
            .map(due -> new Claim(due.getKey(), due.getValue(),
                Claim.Cause.SALE_NOT_CONFIRMED, since, Claim.NONE, review.reconciliation.channel().account(), item, 0, since))
            .toList();
        if (history.amount() != 0 || !dues.isEmpty()) {
            add(review, item, history, Break.State.DIFFERENCE, since, "decided break " + item + ", which the bills no longer have",
                -history.amount(), dues, claims);
        }
    }

    /** If the claims add up to more than the item, only its bill tells the shares, so nobody is charged. */
    private void keep(final Claim claim, final List<Claim> claims, final Corrections.History history, final long owed) {
        final Map<Long, Long> dues = new LinkedHashMap<>();
        claims.stream().filter(each -> each.account() != 0 && each.owed() == claim.owed())
            .forEach(each -> dues.merge(each.account(), each.amount(), Long::sum));
        final long uncorrected = owed - history.amount();
        final boolean isOfTransfer = history.records().isEmpty() && !history.next().equals(claim.item());
        if (!isOfTransfer && Math.abs(Weights.sum(dues)) > Math.abs(owed)) {
            dues.clear();
        }
        add(reviews.getFirst(), claim.item(), history, Break.State.KEPT, claim.changed(),
            "break of an earlier run, which the compared bills do not show", uncorrected, dues, claims);
    }

    private void add(final ChannelReview review, final UUID item, final Corrections.History history, final Break.State state,
        final LocalDate since, final String subject, final long uncorrected, final Map<Long, Long> dues, final List<Claim> claims) {
        final Channel channel = review.reconciliation.channel();
        review.findings.add(new Break(history.next(), channel.name(), state, since, subject, channel.money().ledger(), uncorrected, dues,
            review.decisions().has(Decisions.waiting(history.next(), uncorrected)), item, null, uncorrected, claims, false));
    }

    private boolean isCompared(final UUID item, final LocalDate since) throws IOException {
        for (final ChannelReview review : reviews) {
            if (!review.reconciliation.wouldShow(item, since)) {
                return false;
            }
        }
        return true;
    }

    private Corrections corrections(final ChannelReview review) {
        return new Corrections(books, review.reconciliation.channel());
    }
}
