package io.suanpan.node;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Short form of commands in tables: {@code transfer id=1 from=2 to=3 amount=4 ; entry id=5 legs=2>3:4,2>3:4h}. An h makes a hold. */
final class ShortCommands {
    private static final Map<String, String> MEMBERS = Map.of("from", "debit_account_id", "to", "credit_account_id");
    private static final Set<String> WITH_TERMS = Set.of("open_account", "transfer", "hold", "pay", "entry");

    private ShortCommands() {}

    /** Lines of a resource, without comments. */
    static List<String> lines(final String resource) throws IOException {
        try (InputStream file = ShortCommands.class.getResourceAsStream(resource)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8).lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
        }
    }

    /** Request in JSON. */
    static String json(final String commands) {
        return Stream.of(commands.split(";", -1)).map(one -> command(one.strip().split(" +", -1)))
            .collect(Collectors.joining(",", "[", "]"));
    }

    private static String command(final String[] words) {
        final Map<String, String> members = new LinkedHashMap<>(Map.of("op", words[0]));
        if (WITH_TERMS.contains(words[0])) {
            members.putAll(Map.of("ledger", "156", "code", "1"));
        }
        Stream.of(words).skip(1).map(word -> word.split("=", 2))
            .forEach(pair -> members.put(MEMBERS.getOrDefault(pair[0], pair[0]), pair[1]));
        return members.entrySet().stream().map(member -> '"' + member.getKey() + "\":" + value(member.getKey(), member.getValue()))
            .collect(Collectors.joining(",", "{", "}"));
    }

    private static String value(final String member, final String text) {
        return switch (member) {
            case "flags" -> text.replace("guard", "debits_must_not_exceed_credits").replaceAll("\\w+", "\"$0\"");
            case "legs" -> '[' + text.replaceAll("(\\d+)>(\\d+):(\\d+)", "{\"debit_account_id\":$1,\"credit_account_id\":$2,\"amount\":$3}")
                .replace("}h", ",\"op\":\"hold\"}") + ']';
            default -> text.matches("\\d+|true|false|\\[.*") ? text : '"' + text + '"';
        };
    }
}
