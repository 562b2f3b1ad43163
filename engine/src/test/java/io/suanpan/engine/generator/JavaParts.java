package io.suanpan.engine.generator;

import static io.suanpan.engine.generator.Source.each;
import static java.util.Map.entry;

import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.keys.Bound;
import io.suanpan.engine.wire.OrderFrames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates the tables of the Java client. Its {@code Layout} gets those constants that the client's sources name. */
final class JavaParts {
    private static final String CLIENT = "gateway-adapter/client/src/main/java/io/suanpan/client/";
    /** Prefix of the offsets of a message. Without one, a field's name belongs to the first message that has it. */
    private static final Map<String, String> PREFIXES = Map.ofEntries(entry("ReferenceCommand", "REFERENCE_"),
        entry("OrderCommand", "CALL_"), entry("PartyExtension", "PARTY_"), entry("FeeLineExtension", "LINE_"),
        entry("PostingResult", "RESULT_"),
        entry("DeclineResult", "DECLINE_"), entry("OrderResult", "ORDER_"), entry("OrderEventRow", "EVENT_"),
        entry("OrderTermsRow", "TERMS_"), entry("OrderStepRow", "STEP_"), entry("OrderPartyRow", "PAYEE_"),
        entry("OrderChannelRow", "CHANNEL_ROW_"), entry("OrderNameResult", "FOUND_"));

    /** Longest line that the formatter leaves alone. */
    private static final int COLUMNS = 140;

    private JavaParts() {}

    static List<Source> all() throws IOException, IllegalAccessException {
        final List<Operation> sent = Stream.concat(Description.OPERATIONS.stream(), Stream.of(Operation.REFERENCE)).toList();
        final Source operations = Source.read(CLIENT + "wire/Operation.java").part("operations",
            each(sent, ",\n", JavaParts::operation) + ";\n");
        return List.of(operations, Source.read(CLIENT + "wire/Layout.java").part("constants", constants(operations)),
            Source.read(CLIENT + "Reason.java").part("results", each(List.of(ResultCode.values()), "", JavaParts::result)),
            Source.read(CLIENT + "OrderState.java").part("states", documented(OrderState.values()).indent(4)),
            Source.read(CLIENT + "OrderEvent.java").part("kinds", documented(OrderEvent.Kind.values()).indent(8)));
    }

    private static String operation(final Operation operation) {
        final String members = ", \"" + each(Fields.of(operation).list(), " ", Field::text) + '"';
        final String line = "    " + operation + '(' + operation.number() + ", Layout.OF_" + operation.layout()
            + (operation.layout() == Operation.Layout.ORDER ? members : "") + ')';
        return line.length() < COLUMNS ? line
            : line.replace(", \"", ",\n        \"").replaceFirst("(\n(?=.{140}).{1,130} )", "$1\"\n            + \"");
    }

    private static String result(final ResultCode code) {
        final String line = "    " + code + '(' + code.number() + ", " + Description.isFinal(code)
            + (code.advice() == null ? "" : ", \"" + code.advice() + '"') + "),\n";
        return line.length() <= COLUMNS ? line : line.replace(", \"", ",\n        \"");
    }

    private static String documented(final Enum<?>[] constants) {
        return each(List.of(constants), "", constant -> "/** " + Description.text(constant) + " */\n" + constant + ",\n");
    }

    private static String constants(final Source operations) throws IOException, IllegalAccessException {
        final Map<String, String> values = new LinkedHashMap<>();
        final String schema = Source.read("engine/src/main/resources/io/suanpan/engine/suanpan-sbe.xml").text();
        for (final MatchResult message : found("(?s)message name=\"(\\w+)\" id=\"(\\d+)\".*?</sbe", schema)) {
            final String name = message.group(1);
            values.put("OF_" + upper(name.replaceAll("Command|Extension", "")), message.group(2) + ';');
            for (final MatchResult field : found("field name=\"(\\w+)\".*? offset=\"(\\d+)", message.group())) {
                values.putIfAbsent((PREFIXES.getOrDefault(name, "") + upper(field.group(1))).replace("RESULT_RESULT_", "RESULT_"),
                    (Long.BYTES + Integer.parseInt(field.group(2))) + "; // in " + name);
            }
        }
        for (final Class<?> owner : List.of(TransferFlags.class, OrderFrames.class)) {
            for (final java.lang.reflect.Field constant : owner.getFields()) {
                if (constant.getType().isPrimitive()) {
                    values.putIfAbsent(constant.getName(), constant.getInt(null) + "; // of " + owner.getSimpleName());
                }
            }
        }
        values.keySet().retainAll(named(operations));
        return each(values.keySet(), "", name -> "    public static final int " + name + " = " + values.get(name) + '\n')
            + "    public static final List<String> BOUNDS = Collections.unmodifiableList(Arrays.asList(\n        "
            + Source.wrapped(Source.quoted(Stream.of(Bound.values()).map(Bound::text).toList(), ", "), 8) + "));\n";
    }

    private static Set<String> named(final Source operations) throws IOException {
        final StringBuilder sources = new StringBuilder(operations.text());
        try (Stream<Path> files = Files.walk(Path.of("..", CLIENT))) {
            for (final Path file : files.filter(one -> one.toString().endsWith(".java")).toList()) {
                sources.append(Files.readString(file));
            }
        }
        return found("Layout\\.(\\w+)", sources.toString()).stream().map(use -> use.group(1)).collect(Collectors.toSet());
    }

    private static List<MatchResult> found(final String pattern, final String text) {
        return Pattern.compile(pattern).matcher(text).results().toList();
    }

    private static String upper(final String camel) {
        return Source.snake(camel).toUpperCase(Locale.ROOT);
    }
}
