package io.suanpan.backoffice.restore;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.InputLimits;
import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * JSON value as a tree. Numbers keep their text, so no digit is lost. A value of the wrong form is an {@link IllegalArgumentException}.
 *
 * @param token its first token
 * @param text  text of a scalar; otherwise empty
 */
record JsonValue(JsonToken token, String text, Map<String, JsonValue> members, List<JsonValue> items) {
    static final JsonFactory FACTORY = new JsonFactoryBuilder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
        .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(InputLimits.DEPTH).build()).build();
    static final JsonValue NULL = new JsonValue(JsonToken.VALUE_NULL, "null", Map.of(), List.of());

    static final JsonValue TRUE = new JsonValue(JsonToken.VALUE_TRUE, "true", Map.of(), List.of());

    static JsonValue parse(final String json) {
        try (JsonParser parser = FACTORY.createParser(json)) {
            return parser.nextToken() == null ? NULL : read(parser);
        } catch (final JsonProcessingException e) {
            throw new IllegalArgumentException(BadInputException.quote(json) + " is not JSON", e);
        } catch (final IOException e) {
            throw new UncheckedIOException("reading from memory failed", e);
        }
    }

    /** Reads the value that begins with the current token. */
    static JsonValue read(final JsonParser parser) throws IOException {
        return read(parser, parser.currentLocation().getCharOffset() + InputLimits.JSON_CHARACTERS);
    }

    private static JsonValue read(final JsonParser parser, final long endOffset) throws IOException {
        if (parser.currentLocation().getCharOffset() > endOffset) {
            throw new IllegalArgumentException(
                "is longer than " + InputLimits.JSON_CHARACTERS + " characters; check that this is the right file");
        }
        final JsonToken token = parser.currentToken();
        if (token == JsonToken.START_OBJECT) {
            final Map<String, JsonValue> members = new LinkedHashMap<>();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                parser.nextToken();
                members.put(name, read(parser, endOffset));
            }
            return new JsonValue(token, "", members, List.of());
        }
        if (token == JsonToken.START_ARRAY) {
            final List<JsonValue> items = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                items.add(read(parser, endOffset));
            }
            return array(items);
        }
        return new JsonValue(token, parser.getText(), Map.of(), List.of());
    }

    static JsonValue array(final List<JsonValue> items) {
        return new JsonValue(JsonToken.START_ARRAY, "", Map.of(), items);
    }

    /** Member of an object; {@link #NULL} if it is missing. */
    JsonValue at(final String name) {
        return members.getOrDefault(name, NULL);
    }

    /** Copy of an object with one more member. */
    JsonValue with(final String name, final JsonValue value) {
        final Map<String, JsonValue> more = new LinkedHashMap<>(members);
        more.put(name, value);
        return new JsonValue(token, text, more, items);
    }

    boolean has(final String name) {
        return at(name).token != JsonToken.VALUE_NULL;
    }

    boolean is(final String name, final String value) {
        return at(name).text.equals(value);
    }

    /** Member that is an integer from 0, or a string of its digits. */
    long number(final String name) {
        return at(name).toLong(name);
    }

    long toLong(final String name) {
        try {
            final long number = Long.parseLong(text);
            if (number >= 0) {
                return number;
            }
        } catch (final NumberFormatException e) {
            // the message below says what is expected
        }
        throw new IllegalArgumentException(name + ": must be an integer as the node wrote it, is " + BadInputException.quote(text));
    }

    /** Items of an array, or else the value alone. */
    List<JsonValue> asList() {
        return token == JsonToken.START_ARRAY ? items : List.of(this);
    }

    JsonBytes write(final JsonBytes json) {
        if (token == JsonToken.START_OBJECT) {
            json.startObject();
            members.forEach((name, value) -> value.write(json.name(plain(name))));
            return json.endObject();
        }
        if (token == JsonToken.START_ARRAY) {
            json.startArray();
            items.forEach(item -> item.write(json));
            return json.endArray();
        }
        return token == JsonToken.VALUE_STRING ? json.escaped(text) : json.literal(text);
    }

    private static String plain(final String name) {
        for (int i = 0; i < name.length(); i++) {
            final char c = name.charAt(i);
            if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                throw new IllegalArgumentException(BadInputException.quote(name) + " is no field of a command, answer or event");
            }
        }
        return name;
    }
}
