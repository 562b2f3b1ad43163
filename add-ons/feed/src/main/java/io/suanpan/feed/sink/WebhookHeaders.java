package io.suanpan.feed.sink;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The user's headers of a webhook, from a file. They are secrets, so no message shows a value. Single thread. */
public final class WebhookHeaders {
    private static final Logger LOG = LoggerFactory.getLogger(WebhookHeaders.class);
    private static final Pattern LINE = Pattern.compile("([\\w.-]+):[ \\t]*([ -~]+)");
    private static final Pattern FIXED = Pattern
        .compile("(?i)webhook-(id|timestamp|signature)|content-(type|length)|transfer-encoding|connection|expect|host|upgrade");

    private final Path file;

    private HttpRequest.Builder template;

    /**
     * Reads the headers.
     *
     * @param file null = there are none
     * @throws IllegalArgumentException if the file is wrong
     */
    public WebhookHeaders(final Path file) throws IOException {
        this.file = file;
        template = read();
    }

    /** Begins a request that has the headers. */
    HttpRequest.Builder request() {
        return template.copy();
    }

    /** Reads the file again, because a token in it may have been renewed. */
    void reload() {
        try {
            template = read();
        } catch (final IOException | IllegalArgumentException e) {
            LOG.warn("The feed keeps its old headers: {}", e.getMessage());
        }
    }

    private HttpRequest.Builder read() throws IOException {
        final HttpRequest.Builder request = HttpRequest.newBuilder();
        final List<String> lines = file == null ? List.of() : SettingsFile.text("--headers", file).lines().map(String::strip).toList();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).isEmpty() || lines.get(i).startsWith("#")) {
                continue;
            }
            final String place = file + ", line " + (i + 1);
            final Matcher header = LINE.matcher(lines.get(i));
            if (!header.matches()) {
                throw new IllegalArgumentException(place + ": must be NAME: VALUE, in ASCII");
            }
            if (FIXED.matcher(header.group(1)).matches()) {
                throw new IllegalArgumentException(place + ": the feed decides on " + header.group(1) + " itself; remove that line");
            }
            request.header(header.group(1), header.group(2));
        }
        return request;
    }
}
