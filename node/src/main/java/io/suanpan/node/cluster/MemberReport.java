package io.suanpan.node.cluster;

import java.io.IOException;
import java.net.URI;
import java.util.Map;

/**
 * Status that one node of a cluster reported.
 *
 * @param node       address of the node
 * @param fault      reason why it did not answer; null = it answered. With a fault, the other values have no meaning
 * @param member     id of the member
 * @param role       {@code leader}, {@code follower} or {@code candidate}
 * @param term       newest leadership term in its log; -1 before the first
 * @param hasLeader  whether its HTTP server has a session with a leader
 * @param sequence   last command that it has applied
 * @param digest     digest of the whole state after that command
 * @param lagBytes   bytes of the log that are agreed on and not yet applied there
 * @param journaled  last sequence in its journal
 * @param snapshots  number of cluster snapshots since its start
 * @param logStart   position at which its log begins
 * @param durability durability of its answers
 * @param obstacle   reason why it is not ready; null = it is ready
 * @param rules      version of the rules that its ledger follows
 * @param newest     newest version that its build supports
 * @param list       addresses of the members with which it runs
 * @param books      identity and epoch of its ledger; empty = unknown
 */
public record MemberReport(
    URI node,
    String fault,
    int member,
    String role,
    long term,
    boolean hasLeader,
    long sequence,
    String digest,
    long lagBytes,
    long journaled,
    long snapshots,
    long logStart,
    String durability,
    String obstacle,
    int rules,
    int newest,
    String list,
    String books) {

    /** Report of a node that did not answer. */
    static MemberReport silent(final URI node, final String fault) {
        return new MemberReport(node, fault, -1, "", -1, false, 0, "", 0, 0, 0, 0, "", null, 0, 0, "", "");
    }

    /** Reads what {@link MemberView} writes. */
    static MemberReport read(final URI node, final String json) {
        try {
            final Map<String, String> values = NodeJson.read(json).values();
            return new MemberReport(node, null, Integer.parseInt(values.get("member")), values.get("role"),
                Long.parseLong(values.get("term")), Boolean.parseBoolean(values.get("has_leader")),
                Long.parseLong(values.get("sequence")), values.get("digest"), Long.parseLong(values.get("lag_bytes")),
                Long.parseLong(values.get("journal_sequence")), Long.parseLong(values.get("snapshots")),
                Long.parseLong(values.getOrDefault("log_start", "0")), values.get("durability"), values.get("obstacle"),
                Integer.parseInt(values.get("rules")), Integer.parseInt(values.get("newest_rules")), values.getOrDefault("member_list", ""),
                values.getOrDefault("lineage", ""));
        } catch (final IOException | NumberFormatException e) {
            return silent(node, "sent an answer that is not that of a cluster member: " + e.getMessage());
        }
    }

    /** Whether the node may answer later. */
    boolean isLate() {
        return NodeClient.LATE.equals(fault);
    }

    /** Whether no process listens at the address. */
    boolean isDown() {
        return NodeClient.DOWN.equals(fault);
    }

    /** Whether the node is the leader; also false if it did not answer. */
    public boolean leads() {
        return role.equals("leader");
    }
}
