package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.settle.stored.Withholding.Held;
import io.suanpan.client.Transfer;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Attributes operators' manual transfers to the items that they pay for. An equal amount alone is no evidence, so it first collects the
 * items of all channels. A transfer that fits several items, or one item in several ways, is attributed to none. For one round of one
 * review.
 */
final class TransferAttribution {
    private final Map<Need, List<Candidate>> candidates = new LinkedHashMap<>();
    /** Needs that each transfer fits, and that are not met yet. */
    private final Map<UUID, List<Need>> takers = new HashMap<>();
    /** Transfers that also fit a claim whose item this run does not have. */
    private final Set<UUID> ofKept = new HashSet<>();

    /** Amount that an item has still to take; negative = to give. */
    static final class Need {
        private final SuspenseTransfers suspenseTransfers;
        private final OpenItem item;
        private final long net;
        private final long gross;
        /** Date of the item's correction; the last of all dates if it has none. */
        private final LocalDate corrected;
        /** Transfers of the item, which the attributed ones join. */
        private final List<Transfer> given;

        Need(final SuspenseTransfers suspenseTransfers, final OpenItem item, final Corrections.Booked booked, final long net,
            final long gross,
            final List<Transfer> given) {
            this.suspenseTransfers = suspenseTransfers;
            this.item = item;
            this.net = net;
            this.gross = gross;
            this.corrected = booked.amount() == 0 ? LocalDate.MAX : booked.records().get(0).bookDate();
            this.given = given;
        }

        /** Either loss leaves the same to take. Two gains are never alike, because an operator may refuse to pay one. */
        private boolean isAlike(final Need other) {
            return this == other || (net > 0 && net == other.net && gross == other.gross);
        }

        private boolean isCorrected() {
            return !LocalDate.MAX.equals(corrected);
        }
    }

    private record Candidate(long account, long amount, List<Transfer> transfers) {}

    /** Notes that transfers of an account can meet a need. */
    void ask(final Need need, final long account) throws IOException {
        final List<Transfer> free = need.suspenseTransfers.unused(need.item.since(), account).stream()
            .filter(each -> !need.suspenseTransfers.isTaken(each))
            .toList();
        for (final List<Transfer> some : SuspenseTransfers.fitting(free, account, need.net, need.gross)) {
            candidates.computeIfAbsent(need, any -> new ArrayList<>())
                .add(new Candidate(account, SuspenseTransfers.taken(some, account), some));
            some.forEach(transfer -> takers.computeIfAbsent(transfer.id(), any -> new ArrayList<>()).add(need));
        }
    }

    /** Returns true if no transfer fits any item. */
    boolean isEmpty() {
        return candidates.isEmpty();
    }

    /** Notes a kept claim, after all items. It takes no transfer, but one with its amount, after or before fees, can be meant for it. */
    void onKept(final Held held) {
        for (final Candidate candidate : candidates.values().stream().flatMap(List::stream).toList()) {
            if (candidate.account == held.claim().account()
                && (candidate.amount == held.claim().amount() || candidate.amount == -held.owed())
                && !candidate.transfers.get(0).bookDate().isBefore(held.since())) {
                candidate.transfers.forEach(transfer -> ofKept.add(transfer.id()));
            }
        }
    }

    /** Meets the needs that are unambiguous, in the order in which they were asked. Returns true if there was one. */
    boolean attribute() {
        boolean hasAttributed = false;
        for (final Need need : candidates.keySet()) {
            final List<Candidate> open = candidates.get(need).stream()
                .filter(candidate -> candidate.transfers.stream().allMatch(transfer -> takers.containsKey(transfer.id()))).toList();
            final Candidate found = open.stream().filter(candidate -> isEvident(need, candidate, open)).findFirst().orElse(null);
            if (found != null) {
                hasAttributed = true;
                need.given.addAll(found.transfers);
                takers.values().forEach(needs -> needs.removeIf(need::equals));
                for (final Transfer transfer : found.transfers) {
                    takers.remove(transfer.id());
                    need.suspenseTransfers.use(need.item, transfer);
                }
            }
        }
        // The end of one item must not leave its transfer to another.
        final Set<UUID> contested = new HashSet<>();
        candidates.forEach((need, all) -> all.stream().flatMap(candidate -> candidate.transfers.stream()).filter(transfer -> {
            final List<Need> needs = takers.getOrDefault(transfer.id(), List.of());
            return needs.contains(need) && (ofKept.contains(transfer.id()) || !needs.stream().allMatch(need::isAlike)
                || all.stream().anyMatch(other -> other.amount != all.get(0).amount));
        }).filter(transfer -> contested.add(transfer.id())).forEach(need.suspenseTransfers::contest));
        return hasAttributed;
    }

    /** Losses that are alike take their net amounts in turn. Only corrected ones are charged before fees, when each has a transfer. */
    private boolean isEvident(final Need need, final Candidate candidate, final List<Candidate> open) {
        final List<Need> rivals = candidate.transfers.stream().flatMap(transfer -> takers.get(transfer.id()).stream()).distinct().toList();
        final long enough = Math.max(1, open.stream().filter(each -> each.transfers.size() == 1).count());
        return open.stream().allMatch(each -> each.account == candidate.account && each.amount == candidate.amount)
            && rivals.stream().allMatch(need::isAlike)
            && (candidate.amount == need.net || rivals.stream().filter(Need::isCorrected).count() <= enough)
            && candidate.transfers.stream()
                .noneMatch(transfer -> ofKept.contains(transfer.id()) || need.suspenseTransfers.isContested(transfer)
                    || (candidate.amount != need.net && transfer.bookDate().isBefore(need.corrected)));
    }
}
