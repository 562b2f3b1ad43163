package io.suanpan.backoffice.night;

import io.suanpan.client.Transfer;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Arithmetic of amounts by account, by which an item is divided. */
final class Weights {
    private Weights() {}

    /** Amounts that some records have moved from the payers to each payee; negative = the other way. */
    static Map<Long, Long> ofPayees(final List<Transfer> legs, final Set<Long> payers, final Set<Long> payees) {
        final Map<Long, Long> moved = ofAll(
            legs.stream().filter(leg -> payers.contains(leg.debitAccountId()) || payers.contains(leg.creditAccountId())).toList(), payers,
            payees);
        moved.keySet().retainAll(payees);
        return moved;
    }

    /** Amounts by which some records have raised the balances of all but the payers, the payees first. */
    static Map<Long, Long> ofAll(final List<Transfer> legs, final Set<Long> payers, final Set<Long> payees) {
        final Map<Long, Long> moved = new LinkedHashMap<>();
        payees.forEach(payee -> moved.put(payee, 0L));
        for (final Transfer leg : legs) {
            if (List.of("transfer", "capture", "refund").contains(leg.kind())
                || (leg.kind().equals("reverse") && leg.reversed().equals("posting"))) {
                moved.merge(leg.creditAccountId(), leg.amount(), Long::sum);
                moved.merge(leg.debitAccountId(), -leg.amount(), Long::sum);
            }
        }
        moved.entrySet().removeIf(each -> each.getValue() == 0 || payers.contains(each.getKey()));
        return moved;
    }

    /** Most that each account can hold of some payees' amounts, after postings that have mixed them with other money and passed them on. */
    static Map<Long, Long> mostHeld(final List<Transfer> postings, final Map<Long, Long> paid) {
        final Set<Long> credited = postings.stream().map(Transfer::creditAccountId).collect(Collectors.toSet());
        final Set<Long> passers = postings.stream().map(Transfer::debitAccountId).collect(Collectors.toSet());
        final Map<Long, Long> net = ofAll(postings, Set.of(), Set.of());
        final Map<Long, Long> held = new LinkedHashMap<>(paid);
        postings.stream().filter(each -> credited.contains(each.debitAccountId()))
            .forEach(each -> held.merge(each.creditAccountId(), each.amount(), Long::sum));
        held.replaceAll((account, most) -> Math.clamp(passers.contains(account) ? Math.min(most, net.getOrDefault(account, 0L)) : most, 0,
            sum(paid)));
        held.values().removeIf(most -> most == 0);
        return held;
    }

    /** Returns true if an account both gets and gives money in some postings. */
    static boolean passesOn(final List<Transfer> postings) {
        final Set<Long> credited = postings.stream().map(Transfer::creditAccountId).collect(Collectors.toSet());
        return postings.stream().map(Transfer::debitAccountId).anyMatch(credited::contains);
    }

    /** The same weights, with the sign that makes their sum positive. */
    static Map<Long, Long> positive(final Map<Long, Long> weights) {
        final long sign = Long.signum(sum(weights));
        final Map<Long, Long> turned = new LinkedHashMap<>(weights);
        turned.replaceAll((account, weight) -> sign * weight);
        return turned;
    }

    /** Divides an amount without a rest. It rounds up for the first account. Weights whose sum is not positive get nothing. */
    static Map<Long, Long> divide(final long amount, final Map<Long, Long> weights) {
        final Map<Long, Long> parts = new LinkedHashMap<>();
        final long all = sum(weights);
        long later = all;
        long rest = all > 0 ? amount : 0;
        for (final Map.Entry<Long, Long> weight : weights.entrySet()) {
            later -= weight.getValue();
            parts.put(weight.getKey(), rest - part(amount, later, all));
            rest -= parts.get(weight.getKey());
        }
        return parts;
    }

    static long part(final long amount, final long weight, final long all) {
        return all <= 0 ? 0
            : BigInteger.valueOf(amount).multiply(BigInteger.valueOf(weight)).divide(BigInteger.valueOf(all)).longValueExact();
    }

    static long sum(final Map<Long, Long> weights) {
        return weights.values().stream().mapToLong(Long::longValue).sum();
    }
}
