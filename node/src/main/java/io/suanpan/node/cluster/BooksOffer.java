package io.suanpan.node.cluster;

import io.suanpan.engine.state.Lineage;
import io.suanpan.journal.entry.Parameters;
import io.suanpan.replication.backup.OfferedSnapshot;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.replication.seed.LogEnd;
import io.suanpan.text.JsonBytes;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/**
 * Description of a member's books, for a node that may have to fetch them.
 *
 * @param node         HTTP address of the member; null in the member itself
 * @param address      its address in the cluster
 * @param logStart     position at which its log begins
 * @param journalStart first sequence in its journal; 0 = it has none yet
 * @param parameters   settings with which its ledger began
 * @param snapshot     its newest whole snapshot; null = none
 */
public record BooksOffer(URI node, MemberAddress address, Lineage lineage, long logStart, long journalStart,
    SortedMap<String, String> parameters, OfferedSnapshot snapshot) {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** Asks all members at once. The list lacks those that do not answer. */
    public static CompletableFuture<List<BooksOffer>> ask(final NodeClient client, final List<URI> nodes) {
        final List<CompletableFuture<BooksOffer>> answers = nodes.stream().map(node -> client.get(node, OfferResource.PATH, LIMIT)
            .thenApply(answer -> answer.statusCode() == HttpURLConnection.HTTP_OK ? read(node, NodeJson.of(node, answer)) : null)
            .exceptionally(failure -> null)).toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
            .thenApply(done -> answers.stream().map(CompletableFuture::join).filter(Objects::nonNull).toList());
    }

    void write(final JsonBytes json) {
        json.name("address").escaped(address.ingress()).name("identity").text(lineage.identityText())
            .name("epoch").plain(lineage.epoch()).name("kept_sequence").plain(lineage.keptSequence()).name("log_start").plain(logStart)
            .name("journal_start").plain(journalStart).name("parameters")
            .escaped(new String(Parameters.encode(parameters), StandardCharsets.UTF_8));
        if (snapshot != null) {
            final LogEnd log = snapshot.log();
            json.name("position").plain(log.position()).name("initial_term_id").plain(log.initialTermId())
                .name("term_bytes").plain(log.termBytes()).name("mtu_bytes").plain(log.mtuBytes())
                .name("segment_bytes").plain(log.segmentBytes()).name("sequence").plain(snapshot.sequence())
                .name("timestamp").plain(snapshot.timestamp()).name("ledger_recording").plain(snapshot.ledger())
                .name("consensus_recording").plain(snapshot.consensus()).name("terms").startArray();
            log.terms().forEach(term -> json.startObject().name("id").plain(term.id()).name("position").plain(term.basePosition())
                .name("timestamp").plain(term.timestamp()).endObject());
            json.endArray();
        }
    }

    private static BooksOffer read(final URI node, final NodeJson json) {
        final Map<String, String> values = json.values();
        return new BooksOffer(node, MemberAddress.parse(values.get("address"), 0).getFirst(),
            new Lineage(HexFormat.fromHexDigitsToLong(values.get("identity")), number(values, "epoch"), number(values, "kept_sequence"), 0,
                false),
            number(values, "log_start"), number(values, "journal_start"),
            Parameters.decode(values.get("parameters").getBytes(StandardCharsets.UTF_8)),
            json.rows().isEmpty() ? null : snapshot(values, json.rows()));
    }

    private static OfferedSnapshot snapshot(final Map<String, String> values, final List<Map<String, String>> terms) {
        final LogEnd log = new LogEnd(
            terms.stream().map(term -> new LogEnd.Term(number(term, "id"), number(term, "position"), number(term, "timestamp"))).toList(),
            number(values, "position"), (int) number(values, "initial_term_id"), (int) number(values, "term_bytes"),
            (int) number(values, "mtu_bytes"), (int) number(values, "segment_bytes"));
        return new OfferedSnapshot(log, number(values, "sequence"), number(values, "timestamp"), number(values, "ledger_recording"),
            number(values, "consensus_recording"));
    }

    private static long number(final Map<String, String> values, final String name) {
        return Long.parseLong(values.get(name));
    }
}
