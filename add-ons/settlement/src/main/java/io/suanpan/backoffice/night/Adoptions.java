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
 * Decides for which items the transfers of persons count. An equal amount alone is no evidence: the items of all channels are asked first,
 * and a transfer that fits several, or one in several ways, counts for none. For one round of one review.
 */
final class Adoptions {
    private final Map<Want, List<Way>> ways = new LinkedHashMap<>();
    /** Wants that each transfer fits, and that are not met yet. */
    private final Map<UUID, List<Want>> takers = new HashMap<>();
    /** Transfers that also fit a claim whose item this run does not have. */
    private final Set<UUID> ofKept = new HashSet<>();

    /** Amount that an item has still to take; negative = to give. */
    static final class Want {
        private final Bearings bearings;
        private final OpenItem item;
        private final long net;
        private final long gross;
        /** Date of the item's correction; the last of all dates if it has none. */
        private final LocalDate corrected;
        /** Transfers of the item, which those that it adopts join. */
        private final List<Transfer> given;

        Want(final Bearings bearings, final OpenItem item, final Corrections.Booked booked, final long net, final long gross,
            final List<Transfer> given) {
            this.bearings = bearings;
            this.item = item;
            this.net = net;
            this.gross = gross;
            this.corrected = booked.amount() == 0 ? LocalDate.MAX : booked.records().get(0).bookDate();
            this.given = given;
        }

        /** Either loss leaves the same to take. Two gains are never alike, because a person may refuse to pay one. */
        private boolean isAlike(final Want other) {
            return this == other || (net > 0 && net == other.net && gross == other.gross);
        }

        private boolean isCorrected() {
            return !LocalDate.MAX.equals(corrected);
        }
    }

    private record Way(long account, long amount, List<Transfer> transfers) {}

    /** Notes that transfers of an account can meet a want. */
    void ask(final Want want, final long account) throws IOException {
        final List<Transfer> free = want.bearings.unused(want.item.since(), account).stream().filter(each -> !want.bearings.isTaken(each))
            .toList();
        for (final List<Transfer> some : Bearings.fitting(free, account, want.net, want.gross)) {
            ways.computeIfAbsent(want, any -> new ArrayList<>()).add(new Way(account, Bearings.taken(some, account), some));
            some.forEach(transfer -> takers.computeIfAbsent(transfer.id(), any -> new ArrayList<>()).add(want));
        }
    }

    /** Returns true if no transfer fits any item. */
    boolean isEmpty() {
        return ways.isEmpty();
    }

    /** Notes a kept claim, after all items. It takes no transfer, but one with its amount, after or before fees, can be meant for it. */
    void onKept(final Held held) {
        for (final Way way : ways.values().stream().flatMap(List::stream).toList()) {
            if (way.account == held.claim().account() && (way.amount == held.claim().amount() || way.amount == -held.owed())
                && !way.transfers.get(0).bookDate().isBefore(held.since())) {
                way.transfers.forEach(transfer -> ofKept.add(transfer.id()));
            }
        }
    }

    /** Meets the wants that leave no doubt, in the order in which they were asked. Returns true if there was one. */
    boolean adopt() {
        boolean hasAdopted = false;
        for (final Want want : ways.keySet()) {
            final List<Way> open = ways.get(want).stream()
                .filter(way -> way.transfers.stream().allMatch(transfer -> takers.containsKey(transfer.id()))).toList();
            final Way found = open.stream().filter(way -> isEvident(want, way, open)).findFirst().orElse(null);
            if (found != null) {
                hasAdopted = true;
                want.given.addAll(found.transfers);
                takers.values().forEach(wants -> wants.removeIf(want::equals));
                for (final Transfer transfer : found.transfers) {
                    takers.remove(transfer.id());
                    want.bearings.use(want.item, transfer);
                }
            }
        }
        // The end of one item must not leave its transfer to another.
        final Set<UUID> contested = new HashSet<>();
        ways.forEach((want, all) -> all.stream().flatMap(way -> way.transfers.stream()).filter(transfer -> {
            final List<Want> wants = takers.getOrDefault(transfer.id(), List.of());
            return wants.contains(want) && (ofKept.contains(transfer.id()) || !wants.stream().allMatch(want::isAlike)
                || all.stream().anyMatch(other -> other.amount != all.get(0).amount));
        }).filter(transfer -> contested.add(transfer.id())).forEach(want.bearings::contest));
        return hasAdopted;
    }

    /** Losses that are alike take their net amounts in turn. Only corrected ones are borne before fees, when each has a transfer. */
    private boolean isEvident(final Want want, final Way way, final List<Way> open) {
        final List<Want> rivals = way.transfers.stream().flatMap(transfer -> takers.get(transfer.id()).stream()).distinct().toList();
        final long enough = Math.max(1, open.stream().filter(each -> each.transfers.size() == 1).count());
        return open.stream().allMatch(each -> each.account == way.account && each.amount == way.amount)
            && rivals.stream().allMatch(want::isAlike)
            && (way.amount == want.net || rivals.stream().filter(Want::isCorrected).count() <= enough)
            && way.transfers.stream().noneMatch(transfer -> ofKept.contains(transfer.id()) || want.bearings.isContested(transfer)
                || (way.amount != want.net && transfer.bookDate().isBefore(want.corrected)));
    }
}
