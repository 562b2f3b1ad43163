package io.suanpan.node.roster;

import io.suanpan.node.config.ClusterSettings;
import io.suanpan.node.site.SiteState;
import io.suanpan.node.site.SiteView;
import io.suanpan.replication.member.MemberAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/** Text of a {@link Roster} on disk, and of a {@link Standing} in a packet: a checksum, and then lines of {@code name=value}. */
final class RosterCodec {
    private RosterCodec() {}

    static byte[] encode(final Roster roster) {
        return sealed(lines(roster));
    }

    /** Members of release 0.7.0 write the state {@code FETCHED} as a line of its own. */
    static byte[] encode(final Standing standing) {
        final Roster roster = standing.roster();
        return sealed((roster.state() == Roster.State.FETCHED ? lines(roster.with(Roster.State.SEEDED)) + "fetched=true\n" : lines(roster))
            + "place=" + standing.place() + "\nterm=" + standing.term() + "\nposition="
            + standing.position() + "\nlog_start=" + standing.logStart() + "\nbooks=" + standing.books() + "\nday_cuts="
            + standing.dayCuts() + "\nrules=" + standing.build().rules() + "\nolder=" + standing.build().obstacle() + "\nledger="
            + text(standing.build().settings()) + "\nfull=" + standing.isFull() + "\nsite=" + standing.site().state()
            + "\nlater_epoch=" + standing.site().laterEpoch() + "\nstandbys="
            + String.join(" ", standing.site().standbys()) + '\n');
    }

    /** Reads a roster; null = the bytes are none. */
    static Roster roster(final byte[] bytes) {
        return decode(bytes, RosterCodec::roster);
    }

    private static Roster roster(final UnaryOperator<String> value) {
        return new Roster(Integer.parseInt(value.apply("member")),
            value.apply("fetched").isEmpty() ? Roster.State.valueOf(value.apply("state")) : Roster.State.FETCHED,
            Long.parseLong(value.apply("incarnation")), Long.parseLong(value.apply("generation")), addresses(value.apply("members")),
            words(value.apply("http")), addresses(value.apply("earlier")), addresses(value.apply("written")),
            pairs(value.apply("admitted"), Integer::valueOf, Long::valueOf));
    }

    /** Reads a standing; null = the bytes are none. */
    static Standing standing(final byte[] bytes) {
        return decode(bytes, value -> new Standing(roster(value), Standing.Place.valueOf(value.apply("place")),
            Long.parseLong(value.apply("term")), Long.parseLong(value.apply("position")), Long.parseLong(value.apply("log_start")),
            value.apply("books"), value.apply("day_cuts"), build(value), Boolean.parseBoolean(value.apply("full")), site(value)));
    }

    /** A member of release 0.7.0 knows no other site, and pays as soon as it has joined. */
    private static SiteView site(final UnaryOperator<String> value) {
        if (value.apply("site").isEmpty()) {
            return new SiteView(Standing.Place.valueOf(value.apply("place")) == Standing.Place.OUTSIDE ? SiteState.CLEAR : SiteState.RUNS);
        }
        return new SiteView(SiteState.valueOf(value.apply("site")), Long.parseLong(value.apply("later_epoch")),
            words(value.apply("standbys")));
    }

    private static Build build(final UnaryOperator<String> value) {
        return value.apply("rules").isEmpty() ? Build.UNKNOWN
            : new Build(Integer.parseInt(value.apply("rules")), value.apply("older"), pairs(value.apply("ledger"), Function.identity(),
                Function.identity()));
    }

    private static String lines(final Roster roster) {
        return "member=" + roster.member() + "\nstate=" + roster.state() + "\nincarnation=" + roster.incarnation() + "\ngeneration="
            + roster.generation() + "\nmembers=" + Roster.text(roster.members()) + "\nhttp=" + String.join(" ", roster.http())
            + "\nearlier=" + Roster.text(roster.earlier()) + "\nwritten=" + Roster.text(roster.written()) + "\nadmitted="
            + text(roster.admitted()) + '\n';
    }

    private static String text(final Map<?, ?> pairs) {
        return pairs.entrySet().stream().map(one -> one.getKey() + ":" + one.getValue()).collect(Collectors.joining(" "));
    }

    private static <K, V> Map<K, V> pairs(final String text, final Function<String, K> key, final Function<String, V> value) {
        return words(text).stream().map(pair -> pair.split(":", 2))
            .collect(Collectors.toUnmodifiableMap(pair -> key.apply(pair[0]), pair -> value.apply(pair[pair.length - 1])));
    }

    private static byte[] sealed(final String lines) {
        final CRC32C checksum = new CRC32C();
        checksum.update(lines.getBytes(StandardCharsets.UTF_8));
        return ("checksum=" + Long.toHexString(checksum.getValue()) + '\n' + lines).getBytes(StandardCharsets.UTF_8);
    }

    private static <T> T decode(final byte[] bytes, final Function<UnaryOperator<String>, T> reader) {
        final String text = new String(bytes, StandardCharsets.UTF_8);
        if (!Arrays.equals(bytes, sealed(text.substring(text.indexOf('\n') + 1)))) {
            return null;
        }
        final Map<String, String> values = new HashMap<>();
        text.lines().map(line -> line.split("=", 2)).forEach(pair -> values.put(pair[0], pair[pair.length - 1]));
        try {
            return reader.apply(name -> values.getOrDefault(name, ""));
        } catch (final IllegalArgumentException | IllegalStateException e) {
            return null;
        }
    }

    private static List<String> words(final String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
    }

    private static List<MemberAddress> addresses(final String text) {
        return text.isEmpty() ? List.of() : MemberAddress.parse(text, ClusterSettings.DEFAULT_BASE_PORT);
    }
}
