package io.suanpan.node.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Cluster report from the answers of several nodes. In the table, a node is its role, term, sequence and digest, and perhaps
 * its list and books; - is a node that does not answer.
 */
class ClusterReportTest {
    private static final URI NODE = URI.create("http://127.0.0.1:8711");

    private static ClusterReport report(final String nodes) {
        final List<MemberReport> reports = new ArrayList<>();
        for (final String node : nodes.split(",", -1)) {
            final String[] parts = node.strip().split(" ", -1);
            reports.add(parts[0].equals("-") ? MemberReport.silent(NODE, NodeClient.DOWN) : MemberReport.read(NODE,
                """
                    {"member":%d,"role":"%s","term":%s,"has_leader":true,"sequence":%s,"digest":"%s","lag_bytes":0,"journal_sequence":%s,\
                    "snapshots":1,"rules":8,"newest_rules":8,"durability":"cluster"%s}
                    """.formatted(reports.size(), parts[0], parts[1], parts[2], parts[3], parts[2],
                    parts.length > 4 ? ",\"member_list\":\"" + parts[4] + "\",\"lineage\":\"" + parts[5] + '"' : "")));
        }
        return new ClusterReport(reports);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', nullValues = "well", textBlock = """
        leader 1 7 aa, follower 1 7 aa, follower 1 7 aa     | 0  | well
        leader 1 7 aa, follower 1 6 bb, follower 1 7 aa     | 0  | well
        leader 1 7 aa, follower 1 7 bb, follower 1 7 aa     | 0  | members 0 and 1 differ at sequence 7
        follower 1 7 aa, leader 1 7 aa, -                   | 1  | http://127.0.0.1:8711 cannot be reached: no process listens there
        leader 1 7 aa, leader 2 9 bb, follower 2 9 bb       | 1  | members 0 and 1 are both leaders
        leader 1 7 aa x a/0, follower 1 7 aa x a/0          | 0  | well
        leader 1 7 aa x a/0, follower 1 7 aa                | 0  | well
        leader 1 7 aa x a/0, follower 1 7 aa y a/0          | 0  | members 0 and 1 have different lists of members: x and y
        leader 1 7 aa x a/0, follower 1 6 bb x a/7 | 0 | members 0 and 1 have different books (ledger/time of its last restore): a/0 and a/7
        follower 1 7 aa, candidate 1 7 aa, follower 1 7 aa  | -1 | there is no leader
        """)
    void shouldJudge(final String nodes, final int leader, final String fault) {
        final ClusterReport report = report(nodes);
        assertEquals(fault, report.fault());
        assertEquals(leader, report.leader() == null ? -1 : report.leader().member());
        assertEquals(fault != null, report.text().contains("NOT WELL: "));
        assertTrue(report.json().startsWith("{\"healthy\":" + (fault == null)), report.json());
    }

    @Test
    void shouldCountHowFarEachIsBehind() {
        final ClusterReport report = report("follower 3 1000 aa, leader 3 1234567 bb");
        assertTrue(report.json().contains("\"sequence\":1000,\"lag\":1233567,"), report.json());
        assertTrue(report.text().lines().anyMatch(
            line -> line.matches("0 +follower +3 +1,000 +1,233,567 +1,000 +1 +aa +http://127.0.0.1:8711")), report.text());
    }

    @Test
    void shouldSayThatMembersDifferInTheirDurability() {
        final ClusterReport same = report("follower 3 7 aa, leader 3 7 aa, -");
        assertFalse(same.text().contains("durability"), same.text());
        final MemberReport syncing = MemberReport.read(NODE, """
            {"member":2,"role":"follower","term":3,"has_leader":true,"sequence":7,"digest":"aa","lag_bytes":0,"journal_sequence":7,\
            "snapshots":1,"rules":8,"newest_rules":8,"durability":"cluster+disk"}""");
        final String text = new ClusterReport(List.of(same.nodes().get(0), same.nodes().get(1), syncing)).text();
        assertTrue(text.contains("The members differ in cluster.durability"), text);
    }

    @Test
    void shouldSayWhenItIsNoMemberThatAnswers() {
        assertTrue(MemberReport.read(NODE, "{\"member\":\"x\"}").fault().startsWith("sent an answer that is not that of a cluster member"));
        assertTrue(MemberReport.read(NODE, "<html>").fault().startsWith("sent an answer that is not that of a cluster member"));
    }
}
