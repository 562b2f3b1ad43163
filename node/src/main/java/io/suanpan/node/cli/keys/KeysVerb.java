package io.suanpan.node.cli.keys;

import io.suanpan.access.KeyRow;
import io.suanpan.access.PemFile;
import io.suanpan.access.Reach;
import io.suanpan.access.Role;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code suanpan keys}: the keys with which clients use a node. */
@Command(name = "keys", description = "Creates, lists and revokes the API keys of a node.",
    subcommands = {KeysVerb.Create.class, KeysVerb.ListVerb.class, KeysVerb.Revoke.class})
public final class KeysVerb extends Verb {
    /** {@code suanpan keys create}: creates a key. */
    @Command(name = "create", description = "Creates an API key and prints it. The node stores only its hash.",
        footer = {"", "A running node accepts the key within a second. From the first key on, it refuses all clients without one."})
    static final class Create extends Verb {
        @Parameters(paramLabel = "NAME", description = "Name of the client, for lists and metrics.")
        private String name;

        @Option(names = "--role", paramLabel = "ROLE", required = true,
            description = "read (single accounts and transfers), audit (reads everything), transact (also moves money), "
                + "schedule (cuts the day and takes snapshots) or operate (everything).")
        private Role role;

        @Option(names = "--expires", paramLabel = "TIME",
            description = "Refuse the key after this time, such as 90d or 12h, or from an instant on, such as 2027-01-01T00:00:00Z. "
                + "Default: never.")
        private String expires;

        @Option(names = "--rate", order = Verb.RARE, paramLabel = "N",
            description = "Rate limit in commands a second, on each node. Default: no limit.")
        private int rate;

        @Option(names = "--certificate", order = Verb.RARE, paramLabel = "FILE",
            description = "Authenticate the client by this certificate (PEM) instead of creating a key.")
        private Path certificate;

        @Mixin
        private BoundOptions bounds;

        @Mixin
        private KeyFileChoice file;

        @Override
        public Integer call() throws IOException {
            if (certificate != null && expires != null) {
                throw VerbException.badInput("--expires: is not possible with --certificate, which has its own end");
            }
            if (certificate != null) {
                file.change(keys -> {
                    keys.create(name, role, rate, PemFile.certificates(certificate)[0], bounds());
                    return null;
                });
                return ExitCode.OK;
            }
            final Instant expiresAt = expires == null ? null : expiresAt();
            final String key = file.change(keys -> keys.createWithin(name, role, rate, expiresAt, bounds()));
            out().println(key);
            err().println("Nobody can read this key again: keep it in a safe place.");
            return ExitCode.OK;
        }

        private Bounds bounds() {
            final Bounds named = bounds.bounds();
            final String gap = Reach.gap(role, named);
            if (gap != null && role != Role.OPERATE && role != Role.SCHEDULE) { // these can have no restrictions at all
                throw VerbException.badInput("the key " + name + " " + gap);
            }
            return named;
        }

        private Instant expiresAt() {
            final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
            try {
                final Instant end = !expires.matches("\\d{1,5}[dh]") ? Instant.parse(expires) : now.plus(
                    Long.parseLong(expires.substring(0, expires.length() - 1)), expires.endsWith("d") ? ChronoUnit.DAYS : ChronoUnit.HOURS);
                if (end.isAfter(now)) {
                    return end;
                }
            } catch (final DateTimeException ignored) {
                // The exception below names the rule.
            }
            throw VerbException.badInput("--expires: must be in the future, such as 90d, 12h or 2027-01-01T00:00:00Z; is " + expires);
        }
    }

    /** {@code suanpan keys revoke}: revokes a key. */
    @Command(name = "revoke", description = "Revokes an API key. A running node refuses it within a second, and closes its connections.")
    static final class Revoke extends Verb {
        @Parameters(paramLabel = "NAME", description = "Name of the key.")
        private String name;

        @Mixin
        private KeyFileChoice file;

        @Override
        public Integer call() throws IOException {
            final KeyRow key = file.change(keys -> keys.revoke(name));
            out().println("revoked: key " + key.number() + ", " + name);
            return ExitCode.OK;
        }
    }

    /** {@code suanpan keys list}: lists all keys. */
    @Command(name = "list", description = "Lists all API keys, including revoked ones. The journal refers to keys by their numbers.")
    static final class ListVerb extends Verb {
        private static final int FIRST_BYTES = 1_024;

        @Mixin
        private KeyFileChoice file;

        @Mixin
        private OutputFormat.Choice choice;

        @Override
        public Integer call() throws IOException {
            final List<KeyRow> keys = file.change(all -> all.read());
            final PrintWriter out = out();
            switch (choice.format()) {
                case TEXT -> {
                    print(out, "key", "name", "role", "rate", "created", "revoked", "expires", "bounds");
                    keys.forEach(key -> print(out, key.number(), key.name(), key.role().text(), key.rate() == 0 ? "-" : key.rate(),
                        key.createdAt(), text(key.revokedAt()), text(key.expiresAt()), key.bounds().isNone() ? "-" : key.bounds()));
                }
                case JSON -> out.println(json(keys));
            }
            return ExitCode.OK;
        }

        private static void print(final PrintWriter out, final Object... cells) {
            out.println(String.format(Locale.ROOT, "%5s  %-20s  %-8s  %9s  %-20s  %-20s  %-20s  %s", cells));
        }

        private static String text(final Instant time) {
            return time == null ? "-" : time.toString();
        }

        private static String json(final List<KeyRow> keys) {
            final JsonBytes json = new JsonBytes(FIRST_BYTES).startArray();
            for (final KeyRow key : keys) {
                json.startObject().name("key").plain(key.number()).name("name").text(key.name()).name("role").text(key.role().text())
                    .name("rate").plain(key.rate()).name("created").text(key.createdAt().toString());
                if (key.revokedAt() != null) {
                    json.name("revoked").text(key.revokedAt().toString());
                }
                if (key.expiresAt() != null) {
                    json.name("expires").text(key.expiresAt().toString());
                }
                if (!key.bounds().isNone()) {
                    json.name("bounds").text(key.bounds().toString());
                }
                json.endObject();
            }
            return json.endArray().toString();
        }
    }
}
