package io.suanpan.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;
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
    private static final int PROBED_ROWS = 256;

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

    static boolean isReleased(final Transfer record) {
        return record.status().equals("released");
    }

    /** Marks a hold as one of a try. */
    static Command marked(final Command hold, final UUID token, final long fingerprint) {
        return hold.userData128(token).userData64(fingerprint).userData32(MARK);
    }

    /** Finds the capture or refund that a crossing has made in a cluster, or the id that it will have. */
    static Records.Found posting(final SuanpanClient client, final UUID token, final int cluster) {
        return Records.first(client, attempt -> postingId(token, cluster, attempt), Records::isBurnt);
    }

    static UUID postingId(final UUID token, final int cluster, final int attempt) {
        return DerivedIds.of("crossing posting", token + "\n" + cluster, attempt);
    }

    /** Refund of a claim with its peers, which its holds in the home name. It lacks the postings and the turn. */
    static Crossing ofRefund(final SuanpanClient client, final int home, final String number, final Transfer claim) {
        final Crossing crossing = new Crossing(number, home, claim.id(), claim.userData128());
        Records.legs(client.execute(Transfer.read(crossing.ownHoldId(home)))).stream().map(hold -> Bridges.peer(hold.debitAccountId()))
            .filter(peer -> peer != 0).forEach(crossing.peers::add);
        return crossing;
    }

    static Crossing decode(final String text) {
        final String[] rows = text.split("\n", -1);
        final String[] head = rows[0].split("\t", -1);
        final Crossing crossing = new Crossing(head[0], Integer.parseInt(head[1]), UUID.fromString(head[2]), UUID.fromString(head[3]));
        Stream.of(head[4].split(",", -1)).filter(peer -> !peer.isEmpty()).map(Integer::valueOf).forEach(crossing.peers::add);
        crossing.rule = head[5].isEmpty() ? null : head[5];
        crossing.turn = head[6].isEmpty() ? null : UUID.fromString(head[6]);
        Stream.of(rows).skip(1).map(row -> row.split("\t", -1)).forEach(cells -> {
            final Refund.Line line = new Refund.Line(Integer.parseInt(cells[0]), UUID.fromString(cells[1]), Long.parseLong(cells[2]),
                cells[3].equals("1"));
            Stream.of(cells).skip(4).map(Refund.Cover::new).forEach(line.covers::add);
            crossing.lines.add(line);
        });
        return crossing;
    }

    String encode() {
        final StringJoiner others = new StringJoiner(",");
        peers.forEach(peer -> others.add(peer.toString()));
        final StringJoiner rows = new StringJoiner("\n").add(String.join("\t", number, Integer.toString(home), claim.toString(),
            token.toString(), others.toString(), rule == null ? "" : rule, turn == null ? "" : turn.toString()));
        lines.forEach(line -> rows.add(line.cluster + "\t" + line.original + "\t" + line.amount + "\t" + (line.hasFees ? 1 : 0)
            + line.covers.stream().map(cover -> '\t' + cover.text()).collect(Collectors.joining())));
        return rows.toString();
    }

    /** Id of the holds that reserve the money in a cluster. Those of a payment's home are its claim. */
    UUID holdId(final int cluster) {
        return cluster == home && turn == null ? claim : ownHoldId(cluster);
    }

    boolean owns(final Transfer record) {
        return isHold(record) && record.userData128().equals(token);
    }

    /** Posts in all clusters. An application can commit although the try has failed, so this cancels unless all holds were made. */
    void confirm(final Bridges bridges) {
        final List<Integer> clusters = new ArrayList<>(peers);
        clusters.add(home);
        final Held known = bridges.committing.get(token);
        if (known != null && bridges.client(home).execute(Transfer.read(claim)).isOpen()
            && clusters.stream().allMatch(cluster -> succeeds(bridges.client(cluster),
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
        // The posting of a refund releases its holds, but not its claim.
        boolean isWhole = holds.stream().skip(turn == null ? 0 : peers.size()).noneMatch(Crossing::isReleased);
        for (int i = 0; isWhole && i < clusters.size(); i++) {
            final int cluster = clusters.get(i);
            final int legs = Records.legs(holds.get(i)).size();
            isWhole = post(bridges.client(cluster), cluster, id -> commands(cluster, legs, id));
        }
        if (!isWhole) {
            new CrossingRepair(this, bridges).run();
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
        cancelPeers(bridges);
        cancelHome(bridges);
    }

    /** Cancels the peers' part of a refund, unless one has posted it. Returns whether none has, and none can. */
    boolean stopRefund(final Bridges bridges) {
        if (!hasPeerPosted(bridges)) {
            cancelPeers(bridges);
        }
        return !hasPeerPosted(bridges);
    }

    void cancelHome(final Bridges bridges) {
        final SuanpanClient client = bridges.client(home);
        if (owns(Records.decided(client, claim))) {
            if (turn != null) {
                reverse(client, home, holdId(home));
                reverse(client, home, turn);
            }
            reverse(client, home, claim);
        }
    }

    private void cancelPeers(final Bridges bridges) {
        peers.forEach(peer -> reverse(bridges.client(peer), peer, holdId(peer)));
    }

    private boolean hasPeerPosted(final Bridges bridges) {
        return peers.stream().anyMatch(peer -> posting(bridges.client(peer), token, peer).record.result() == Reason.OK);
    }

    private UUID ownHoldId(final int cluster) {
        return DerivedIds.of("crossing hold", token.toString(), cluster);
    }

    /** A cluster that has forgotten its capture looks like one that the try has never reached. A cancel would then make money. */
    private void requireMemory(final SuanpanClient client, final int cluster, final Transfer own) {
        final long fromNs = Math.max(0, own.timestampNs() - CLOCK_SKEW_NS);
        final Statement.Page page = client.execute(Statement.of(Bridges.account(own.ledger(), home)).fromNs(fromNs).limit(PROBED_ROWS));
        if (page != null && (page.truncatedAtNs() > fromNs || hasForgottenId(client, page))) {
            throw new IllegalStateException("order " + number + " is committed, but cluster " + cluster + " may have forgotten its part; "
                + "compare the balances of the bridge, and finish the order by hand");
        }
    }

    /** A member forgets an id before it deletes its row. */
    private static boolean hasForgottenId(final SuanpanClient client, final Statement.Page page) {
        final List<UUID> ids = new ArrayList<>();
        page.rows().forEach(row -> ids.add(row.id()));
        return !ids.isEmpty() && client.execute(Transfer.readAll(ids)).stream().anyMatch(record -> record.result() == Reason.NOT_FOUND);
    }

    private void reverse(final SuanpanClient client, final int cluster, final UUID hold) {
        final Outcome outcome = Records.answered(client.execute(reversal(hold)));
        if (outcome.status() == Outcome.Status.DECLINED && outcome.reason() != Reason.HOLD_ALREADY_RELEASED) {
            throw new IllegalStateException("order " + number + " cannot be cancelled in cluster " + cluster + ": " + outcome.text());
        }
    }

    /**
     * Posts in a cluster, unless that is done. A declined posting burns its id. So after a decline only dry runs are sent, until an
     * operator has removed the cause.
     *
     * @param chain makes the commands for the id of the posting
     * @return false if somebody has released a hold that the commands need
     */
    boolean post(final SuanpanClient client, final int cluster, final Function<UUID, List<Command>> chain) {
        if (turn == null && succeeds(client, chain.apply(postingId(token, cluster, 1)))) {
            return true;
        }
        final Records.Found posting = posting(client, token, cluster);
        if (posting.record.result() == Reason.OK) {
            return true;
        }
        final List<Command> dry = chain.apply(posting.id);
        dry.forEach(Command::dryRun);
        final Outcome tried = send(client, dry);
        final Outcome judged = tried.status() == Outcome.Status.SUCCEEDED ? send(client, chain.apply(posting.id)) : tried;
        if (judged.status() == Outcome.Status.SUCCEEDED || posting(client, token, cluster).record.result() == Reason.OK) {
            return true;
        }
        if (judged.reason() == Reason.HOLD_ALREADY_RELEASED) {
            return false;
        }
        throw new IllegalStateException("order " + number + " is committed, but cluster " + cluster + " declines it: " + judged.text()
            + "; remove the cause, and the coordinator will finish it");
    }

    /** Postings of a refund in a cluster. The first has the id. */
    List<Command> refunds(final int cluster, final UUID id) {
        final List<Command> refunds = Refund.commands(lines, cluster, id, number);
        refunds.forEach(refund -> refund.userData128(token));
        return refunds;
    }

    Command reversal(final UUID original) {
        return Command.reverse(original).id(UUID.randomUUID()).reference(number);
    }

    private static boolean succeeds(final SuanpanClient client, final List<Command> chain) {
        return send(client, chain).status() == Outcome.Status.SUCCEEDED;
    }

    private static Outcome send(final SuanpanClient client, final List<Command> chain) {
        return Records.answered(client.execute(Chain.of(chain)));
    }

    private List<Command> commands(final int cluster, final int holds, final UUID id) {
        final List<Command> chain = new ArrayList<>();
        if (turn == null) {
            final Command capture = Command.capture(holdId(cluster)).id(id).reference(number);
            final boolean hasRule = rule != null && (cluster != home || peers.isEmpty());
            chain.add(hasRule ? capture.rule(rule) : holds > 1 ? capture.whole() : capture);
            return chain;
        }
        chain.add(reversal(holdId(cluster)));
        chain.addAll(refunds(cluster, id));
        if (cluster == home) {
            chain.add(Command.release(turn).id(UUID.randomUUID()));
            chain.add(Command.capture(claim).id(UUID.randomUUID()));
        }
        return chain;
    }

    /** Holds that this process has just made, by cluster. Their confirm reads only the claim, and their call need not read its outcome. */
    static final class Held {
        volatile boolean isPosted;

        private final Map<Integer, List<Command>> holds;

        Held(final Map<Integer, List<Command>> holds) {
            this.holds = holds;
        }
    }
}
