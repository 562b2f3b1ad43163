package io.suanpan.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Files of the console, from the class path. They are the same on every node and contain no data, so they need no key, and
 * links on other sites may lead to them. Thread-safe.
 */
final class ConsoleFiles {
    /** The page runs only its own scripts, connects only to its node, cannot turn text into HTML, and is in no frame. */
    private static final Map<String, String> HEADERS = Map.of(
        "Content-Security-Policy", "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
            + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'",
        "X-Content-Type-Options", "nosniff", "Referrer-Policy", "same-origin", "Cross-Origin-Opener-Policy", "same-origin");

    private static final String FOLDER = "/console/";
    private static final Pattern PATH = Pattern.compile("/|/console(/|/[a-z]+\\.(js|css|svg))?");
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";
    private static final Map<String, String> LIBRARY = Map.of("uplot.js", UPLOT + "uPlot.iife.min.js", "uplot.css",
        UPLOT + "uPlot.min.css");
    private static final Map<String, String> TYPES = Map.of("html", "text/html", "js", "text/javascript", "css", "text/css",
        "svg", "image/svg+xml");
    private static final Map<String, HttpAnswer> FILES = new ConcurrentHashMap<>();
    private static final HttpAnswer ROOT = new HttpAnswer(302, "text/plain",
        "The console is at /console, and the API is described at /openapi.json\n".getBytes(US_ASCII));
    private static final int CURRENCIES_BYTES = 4_096;

    private ConsoleFiles() {}

    /** Whether a path has the form of a file of the console. */
    static boolean has(final String path) {
        return PATH.matcher(path).matches();
    }

    /** File at a path; null = there is none. */
    static HttpAnswer find(final String path) {
        if (!has(path)) {
            return null;
        }
        if (path.equals("/")) {
            return ROOT;
        }
        return FILES.computeIfAbsent(path.length() > FOLDER.length() ? path.substring(FOLDER.length()) : "index.html", name -> {
            final byte[] body = name.equals("currencies.js") ? currencies() : read(LIBRARY.getOrDefault(name, "console/" + name));
            return body == null ? null : new HttpAnswer(200, TYPES.get(name.substring(name.indexOf('.') + 1)) + ";charset=utf-8", body);
        });
    }

    /** Answers with the file at the path of a request. False = there is none. */
    static boolean send(final Exchange exchange) {
        final HttpAnswer file = find(exchange.path());
        if (file != null) {
            HEADERS.forEach(exchange::header);
            if (file.equals(ROOT)) {
                exchange.header("Location", "/console");
            }
            exchange.send(file);
        }
        return file != null;
    }

    private static byte[] read(final String resource) {
        try (InputStream file = ConsoleFiles.class.getResourceAsStream(resource)) {
            return file == null ? null : file.readAllBytes();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Code and decimal places of each currency in use, by its number in ISO 4217. Browsers do not know these numbers. */
    private static byte[] currencies() {
        final JsonBytes json = new JsonBytes(CURRENCIES_BYTES).startObject();
        Stream.of(Locale.getISOCountries()).map(country -> Currency.getInstance(new Locale.Builder().setRegion(country).build()))
            .filter(Objects::nonNull).distinct().forEach(currency -> json.name(Integer.toString(currency.getNumericCode())).startArray()
                .text(currency.getCurrencyCode()).plain(currency.getDefaultFractionDigits()).endArray());
        return ("export default " + json.endObject() + ";\n").getBytes(US_ASCII);
    }
}
