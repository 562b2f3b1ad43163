package io.suanpan.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;

/**
 * Branch of one order in a global transaction, with its second phase. The coordinator stores it as text; ledgers store the ids that follow
 * from it. So neither may change.
 *
 * <p>The <em>home</em> is the payer's cluster. The <em>claim</em> is a hold there with the id of the order's attempt. It is made first and
 * ends last, so it is the lock of the order, and its state is the order's outcome. All other ids follow from the <em>token</em>, which
 * belongs to one try. So no branch can end the holds of another.
 */
final class Crossing {
    /** Value of {@code user_data_32} in the holds of a crossing. {@code user_data_128} has the token. */
    static final int MARK = 3002;
    private static final long CLOCK_SKEW_NS = 60_000_000_000L;

    final String number;
    final int home;
    final UUID claim;
    final UUID token;
    /** Clusters that take part besides the home. */
    final NavigableSet<Integer> peers = new TreeSet<>();
    /** Postings of a refund; none for a payment. */
    final List<Refund.Line> lines = new ArrayList<>();
    /** Fee rule of a payment; null = none. */
    String rule;
    /** Hold by which the refunds of one payment take turns; null for a payment. */
    UUID turn;

    Crossing(final String number, final int home, final UUID claim, final UUID token) {
        this.number = number;
        this.home = home;
        this.claim = claim;
        this.token = token;
    }

    /** New token. Its high half is the same for all branches of a global transaction. */
    static UUID token(final String transaction) {
        return new UUID(DerivedIds.of("crossing token", transaction, 1).getMostSignificantBits(),
            UUID.randomUUID().getLeastSignificantBits());
    }

    static boolean isHold(final Transfer record) {
        return !record.status().isEmpty() && record.userData32() == MARK;
    }

    /** Finds the capture or refund that a crossing has made in a cluster, or the id that it will have. */
    static Records.Found posting(final SuanpanClient client, final UUID token, final int cluster) {
        return Records.first(client, attempt -> postingId(token, cluster, attempt), Records::isBurnt);
    }

    static UUID postingId(final UUID token, final int cluster, final int attempt) {
        return DerivedIds.of("crossing posting", token + "\n" + cluster, attempt);
    }

    static Crossing decode(final String text) {
        final String[] rows = text.split("\n", -1);
        final String[] head = rows[0].split("\t", -1);
        final Crossing crossing = new Crossing(head[0], Integer.parseInt(head[1]), UUID.fromString(head[2]), UUID.fromString(head[3]));
        Stream.of(head[4].split(",", -1)).filter(peer -> !peer.isEmpty()).map(Integer::valueOf).forEach(crossing.peers::add);
        crossing.rule = head[5].isEmpty() ? null : head[5];
        crossing.turn = head[6].isEmpty() ? null : UUID.fromString(head[6]);
        Stream.of(rows).skip(1).map(row -> row.split("\t", -1)).forEach(line -> crossing.lines
            .add(new Refund.Line(Integer.parseInt(line[0]), UUID.fromString(line[1]), Long.parseLong(line[2]), line[3].equals("1"))));
        return crossing;
    }

    String encode() {
        final StringJoiner others = new StringJoiner(",");
        peers.forEach(peer -> others.add(peer.toString()));
        final StringJoiner rows = new StringJoiner("\n").add(String.join("\t", number, Integer.toString(home), claim.toString(),
            token.toString(), others.toString(), rule == null ? "" : rule, turn == null ? "" : turn.toString()));
        lines.forEach(line -> rows.add(line.cluster + "\t" + line.original + "\t" + line.amount + "\t" + (line.hasFees ? 1 : 0)));
        return rows.toString();
    }

    /** Id of the holds that reserve the money in a cluster. Those of a payment's home are its claim. */
    UUID holdId(final int cluster) {
        return cluster == home && turn == null ? claim : DerivedIds.of("crossing hold", token.toString(), cluster);
    }

    boolean owns(final Transfer record) {
        return isHold(record) && record.userData128().equals(token);
    }

    /** Posts in all clusters. An application can commit although the try has failed, so this cancels unless all holds were made. */
    void confirm(final Bridges bridges) {
        final List<Integer> clusters = new ArrayList<>(peers);
        clusters.add(home);
        final Held known = bridges.committing.get(token);
        if (known != null && known.isFresh() && clusters.stream().allMatch(cluster -> succeeds(bridges.client(cluster),
            commands(cluster, known.holds.get(cluster).size(), postingId(token, cluster, 1))))) {
            known.isPosted = true;
            return;
        }
        final List<Transfer> holds = new ArrayList<>();
        boolean isMissing = false;
        for (final int cluster : clusters) {
            final UUID id = cluster == home ? claim : holdId(cluster);
            final Transfer hold = bridges.client(cluster).execute(Transfer.read(id));
            isMissing |= hold.result() == Reason.NOT_FOUND;
            holds.add(hold.result() == Reason.NOT_FOUND ? Records.decided(bridges.client(cluster), id) : hold);
        }
        if (!holds.stream().allMatch(this::owns)) {
            final Transfer own = holds.get(peers.size());
            if (owns(own) && own.isOpen()) {
                peers.forEach(peer -> requireMemory(bridges.client(peer), peer, own));
            }
            cancel(bridges);
            if (isMissing && holds.stream().allMatch(hold -> owns(hold) || hold.reason() == Reason.HOLD_NOT_FOUND)) {
                // The coordinator logs this. Its next confirm finds the ids burnt, and ends the branch.
                throw new IllegalStateException("order " + number + " is committed, but a hold is gone, so NO MONEY HAS MOVED. It has "
                    + "never arrived, or a restore has lost it. Repeat the order if your database has it as made");
            }
            return;
        }
        if (holds.stream().anyMatch(Transfer::isOpen) && holds.get(peers.size()).status().equals("released")) {
            throw new IllegalStateException("order " + number + " is committed, but somebody has released its hold in cluster " + home);
        }
        for (int i = 0; i < clusters.size(); i++) {
            post(bridges.client(clusters.get(i)), clusters.get(i), Records.legs(holds.get(i)).size());
        }
    }

    /** Reads the legs in all clusters. Only a posting has the fees, and only the holds have all payees of a refund. */
    void readLegs(final Bridges bridges, final ObjIntConsumer<Transfer> reader) {
        Stream.concat(peers.stream(), Stream.of(home)).forEach(cluster -> {
            final SuanpanClient client = bridges.client(cluster);
            Stream.of(client.execute(Transfer.read(holdId(cluster))), posting(client, token, cluster).record)
                .filter(record -> record.result() == Reason.OK).flatMap(record -> Records.legs(record).stream())
                .forEach(leg -> reader.accept(leg, cluster));
        });
    }

    /** Reverses the holds. One that has not arrived gets a tombstone, or its id is burnt. */
    void cancel(final Bridges bridges) {
        for (final int peer : peers) {
            reverse(bridges.client(peer), peer, holdId(peer));
        }
        final SuanpanClient client = bridges.client(home);
        if (owns(Records.decided(client, claim))) {
            if (turn != null) {
                reverse(client, home, holdId(home));
                reverse(client, home, turn);
            }
            reverse(client, home, claim);
        }
    }

    /** A cluster that has forgotten its capture looks like one that the try has never reached. A cancel would then make money. */
    private void requireMemory(final SuanpanClient client, final int cluster, final Transfer own) {
        final Statement.Page page = client.execute(Statement.of(Bridges.account(own.ledger(), home)).limit(1));
        if (page != null && page.truncatedAtNs() > own.timestampNs() - CLOCK_SKEW_NS) {
            throw new IllegalStateException("order " + number + " is committed, but cluster " + cluster + " may have forgotten its part; "
                + "compare the balances of the bridge, and finish the order by hand");
        }
    }

    private void reverse(final SuanpanClient client, final int cluster, final UUID hold) {
        final Outcome outcome = Records.answered(client.execute(Command.reverse(hold).id(UUID.randomUUID()).reference(number)));
        if (outcome.status() == Outcome.Status.DECLINED && outcome.reason() != Reason.HOLD_ALREADY_RELEASED) {
            throw new IllegalStateException("order " + number + " cannot be cancelled in cluster " + cluster + ": " + outcome.text());
        }
    }

    /** A declined posting burns its id. So after a decline only dry runs are sent, until an operator has removed the cause. */
    private void post(final SuanpanClient client, final int cluster, final int holds) {
        if (turn == null && succeeds(client, commands(cluster, holds, postingId(token, cluster, 1)))) {
            return;
        }
        final Records.Found posting = posting(client, token, cluster);
        if (posting.record.result() == Reason.OK) {
            return;
        }
        final List<Command> dry = commands(cluster, holds, posting.id);
        dry.forEach(Command::dryRun);
        final Outcome judged = Records.answered(client.execute(Chain.of(dry)));
        if (!(judged.status() == Outcome.Status.SUCCEEDED && succeeds(client, commands(cluster, holds, posting.id)))
            && posting(client, token, cluster).record.result() != Reason.OK) {
            throw new IllegalStateException("order " + number + " is committed, but cluster " + cluster + " declines it: " + judged.text()
                + "; remove the cause, and the coordinator will finish it");
        }
    }

    private static boolean succeeds(final SuanpanClient client, final List<Command> chain) {
        return Records.answered(client.execute(Chain.of(chain))).status() == Outcome.Status.SUCCEEDED;
    }

    private List<Command> commands(final int cluster, final int holds, final UUID id) {
        final List<Command> chain = new ArrayList<>();
        if (turn == null) {
            final Command capture = Command.capture(holdId(cluster)).id(id).reference(number);
            final boolean hasRule = rule != null && (cluster != home || peers.isEmpty());
            chain.add(hasRule ? capture.rule(rule) : holds > 1 ? capture.whole() : capture);
            return chain;
        }
        chain.add(Command.reverse(holdId(cluster)).id(UUID.randomUUID()).reference(number));
        Refund.commands(lines, cluster, id, number).forEach(refund -> chain.add(refund.userData128(token)));
        if (cluster == home) {
            chain.add(Command.release(turn).id(UUID.randomUUID()));
            chain.add(Command.capture(claim).id(UUID.randomUUID()));
        }
        return chain;
    }

    /** Holds that this process has just made, by cluster. Their confirm need not read them, and their call need not read its outcome. */
    static final class Held {
        /** Later an operator may have released the claim, and no other cluster must post then. */
        private static final long FRESH_NS = 2_000_000_000L;

        volatile boolean isPosted;

        private final Map<Integer, List<Command>> holds;
        private final long madeNs = System.nanoTime();

        Held(final Map<Integer, List<Command>> holds) {
            this.holds = holds;
        }

        private boolean isFresh() {
            return System.nanoTime() - madeNs < FRESH_NS;
        }
    }
}
