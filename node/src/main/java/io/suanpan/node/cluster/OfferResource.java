package io.suanpan.node.cluster;

import io.suanpan.http.HttpAnswer;
import io.suanpan.http.HttpResource;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.file.JournalPieces;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.replication.backup.OfferedSnapshot;
import io.suanpan.replication.member.MemberAddress;
import java.net.HttpURLConnection;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Resource {@code /v1/cluster/books} of a member: its {@link BooksOffer}. {@code journal/FROM/TO/OFFSET} below it is a
 * {@linkplain JournalPieces piece} of its journal.
 */
public final class OfferResource implements HttpResource {
    /** Path of the offer. */
    public static final String PATH = "/v1/cluster/books";

    private static final Pattern PIECE = Pattern.compile("journal/([0-9]{1,18})/([0-9]{1,18})/([0-9]{1,18})");

    private final Path data;
    private final MemberAddress address;
    private final SortedMap<String, String> parameters;
    private final LongSupplier logStart;
    private final JournalPieces journal;

    /** Creates the resource of a member, with the settings with which its ledger began. */
    public OfferResource(final Path data, final MemberAddress address, final SortedMap<String, String> parameters,
        final LongSupplier logStart) {
        this.data = data;
        this.address = address;
        this.parameters = parameters;
        this.logStart = logStart;
        journal = new JournalPieces(data.resolve(JournalContext.QUEUE_DIRECTORY));
    }

    static String piece(final long from, final long to, final long offset) {
        return PATH + "/journal/" + from + '/' + to + '/' + offset;
    }

    @Override
    public HttpAnswer look() {
        return HttpAnswer.of(HttpURLConnection.HTTP_OK, new BooksOffer(null, address, LineageNote.ofData(data), logStart.getAsLong(),
            journal.firstSequence(), parameters, OfferedSnapshot.of(data))::write);
    }

    @Override
    public HttpAnswer look(final String below) {
        final Matcher range = PIECE.matcher(below);
        final byte[] piece = !range.matches() ? null
            : journal.read(Long.parseLong(range.group(1)), Long.parseLong(range.group(2)), Long.parseLong(range.group(3)));
        return piece == null ? null : new HttpAnswer(HttpURLConnection.HTTP_OK, "application/octet-stream", piece);
    }
}
