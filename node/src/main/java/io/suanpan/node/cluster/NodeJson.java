package io.suanpan.node.cluster;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Answer of a node in JSON, read as text values.
 *
 * @param values scalar members of the outer object
 * @param rows   scalar members of each object within it
 */
public record NodeJson(Map<String, String> values, List<Map<String, String>> rows) {
    private static final JsonFactory JSON = new JsonFactory();

    /**
     * Reads an answer.
     *
     * @throws IOException if it is no JSON
     */
    public static NodeJson read(final String json) throws IOException {
        final NodeJson read = new NodeJson(new HashMap<>(), new ArrayList<>());
        Map<String, String> inner = read.values;
        try (JsonParser parser = JSON.createParser(json)) {
            parser.nextToken();
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.START_OBJECT) {
                    inner = new HashMap<>();
                    read.rows.add(inner);
                } else if (token == JsonToken.END_OBJECT) {
                    inner = read.values;
                } else if (token.isScalarValue() && parser.currentName() != null) {
                    inner.put(parser.currentName(), parser.getText());
                }
            }
        } catch (final JsonProcessingException e) {
            throw new IOException(e.getOriginalMessage(), e);
        }
        return read;
    }

    /**
     * Reads the answer of a node for a subcommand.
     *
     * @throws NoAnswerException if it is no JSON
     */
    public static NodeJson of(final URI node, final HttpResponse<String> answer) {
        try {
            return read(answer.body());
        } catch (final IOException e) {
            throw new NoAnswerException(node + ": the answer is not that of a Suanpan node: " + e.getMessage(), e);
        }
    }
}
