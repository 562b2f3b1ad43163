package io.suanpan.node.cluster;

import io.suanpan.text.JsonBytes;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Status of all nodes of a cluster, requested at nearly the same moment.
 *
 * @param nodes in the order in which the user named them
 */
public record ClusterReport(List<MemberReport> nodes) {
    private static final int BYTES = 4_096;

    /** Leader of the newest term; null = no node reported that it is the leader. */
    public MemberReport leader() {
        MemberReport leader = null;
        for (final MemberReport node : nodes) {
            if (node.leads() && (leader == null || node.term() > leader.term())) {
                leader = node;
            }
        }
        return leader;
    }

    /** Nodes that may answer later, separated by commas; empty = none. */
    String late() {
        return nodes.stream().filter(MemberReport::isLate).map(node -> node.node().toString()).collect(Collectors.joining(", "));
    }

    /**
     * Fault of the cluster; null = all nodes answered and are ready, exactly one is the leader, all have the same list and books,
     * and nodes at the same sequence have the same digest.
     */
    public String fault() {
        for (final MemberReport node : nodes) {
            if (node.fault() != null) {
                return node.node() + " " + node.fault();
            }
            for (final MemberReport other : nodes) {
                final String conflict = other.fault() == null ? conflict(node, other) : null;
                if (conflict != null) {
                    return "members " + node.member() + " and " + other.member() + ' ' + conflict;
                }
            }
        }
        if (leader() == null) {
            return "there is no leader";
        }
        return nodes.stream().filter(node -> node.obstacle() != null).findFirst()
            .map(node -> "member " + node.member() + " is not ready: " + node.obstacle()).orElse(null);
    }

    /** Finding that does not fit two members of one cluster; null = none. A user may name one member twice. */
    private static String conflict(final MemberReport one, final MemberReport other) {
        if (differ(one.list(), other.list())) {
            return "have different lists of members: " + one.list() + " and " + other.list();
        }
        if (differ(one.books(), other.books())) {
            return "have different books (ledger/time of its last restore): " + one.books() + " and " + other.books();
        }
        if (one.leads() && other.leads() && one.member() != other.member()) {
            return "are both leaders";
        }
        return one.sequence() == other.sequence() && !one.digest().equals(other.digest()) ? "differ at sequence " + one.sequence() : null;
    }

    private static boolean differ(final String one, final String other) {
        return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
    }

    /** Message about newer rules that a member supports; null = none wait. It is no fault. */
    private String waitingRules() {
        final int rules = nodes.stream().mapToInt(MemberReport::rules).max().orElse(0);
        final int newest = nodes.stream().mapToInt(MemberReport::newest).max().orElse(0);
        if (newest <= rules) {
            return null;
        }
        final String older = nodes.stream().filter(node -> node.fault() == null && node.newest() < newest)
            .map(node -> "member " + node.member()).collect(Collectors.joining(", "));
        return "The cluster switches from version " + rules + " of the rules to version " + newest
            + " when all members and connected standbys have the new build" + (older.isEmpty() ? "" : ". Install it on " + older);
    }

    /** Status as a table, with the fault if there is one. */
    public String text() {
        final String format = "%-6s  %-9s  %5s  %14s  %8s  %14s  %9s  %-16s  %s%n";
        final StringBuilder text = new StringBuilder();
        text.append(String.format(
            Locale.ROOT, format, "member", "role", "term", "applied", "lag", "journal", "snapshots", "digest", "node"));
        for (final MemberReport node : nodes) {
            if (node.fault() != null) {
                text.append(String.format(Locale.ROOT, format, "-", "-", "-", "-", "-", "-", "-", "-", node.node() + " " + node.fault()));
            } else {
                text.append(String.format(Locale.ROOT, format, node.member(), node.role(), node.term(), thousands(node.sequence()),
                    lag(node) < 0 ? "?" : thousands(lag(node)), thousands(node.journaled()), node.snapshots(), node.digest(),
                    node.node() + (node.obstacle() == null ? "" : " (not ready)")));
            }
        }
        if (waitingRules() != null) {
            text.append(waitingRules()).append(System.lineSeparator());
        }
        if (nodes.stream().filter(node -> node.fault() == null).map(MemberReport::durability).distinct().count() > 1) {
            text.append("The members differ in cluster.durability, so payments survive only what cluster promises. Set it on all of them")
                .append(System.lineSeparator());
        }
        if (fault() != null) {
            text.append("NOT WELL: ").append(fault()).append(System.lineSeparator());
        }
        return text.toString();
    }

    /** Report as one line of JSON, with the line's end. */
    public String json() {
        final JsonBytes json = new JsonBytes(BYTES);
        json.startObject().name("healthy").bool(fault() == null);
        if (fault() != null) {
            json.name("fault").escaped(fault());
        }
        if (waitingRules() != null) {
            json.name("waiting_rules").escaped(waitingRules());
        }
        json.name("nodes").startArray();
        nodes.forEach(node -> write(node, json));
        json.endArray().endObject().newLine();
        return json.toString();
    }

    private void write(final MemberReport node, final JsonBytes json) {
        json.startObject().name("node").escaped(node.node().toString());
        if (node.fault() != null) {
            json.name("fault").escaped(node.fault()).endObject();
            return;
        }
        if (node.obstacle() != null) {
            json.name("obstacle").escaped(node.obstacle());
        }
        json.name("member").plain(node.member()).name("role").text(node.role()).name("term").plain(node.term())
            .name("has_leader").bool(node.hasLeader()).name("sequence").plain(node.sequence());
        if (lag(node) >= 0) {
            json.name("lag").plain(lag(node));
        }
        json.name("lag_bytes").plain(node.lagBytes()).name("journal_sequence").plain(node.journaled())
            .name("snapshots").plain(node.snapshots()).name("log_start").plain(node.logStart()).name("digest").text(node.digest())
            .name("durability").text(node.durability()).name("rules").plain(node.rules()).name("newest_rules").plain(node.newest())
            .endObject();
    }

    /** Number of commands behind the leader; negative = unknown. The leader may have answered a moment earlier. */
    private long lag(final MemberReport node) {
        final MemberReport leader = leader();
        return leader == null ? -1 : Math.max(0, leader.sequence() - node.sequence());
    }

    private static String thousands(final long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }
}
