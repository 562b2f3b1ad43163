package io.suanpan.access;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.Sha256;
import io.suanpan.engine.keys.Bounds;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * File with the keys of a node, one a line. It has only hashes of them. Keys have 256 random bits, so a fast hash is
 * enough: nobody can try them all.
 *
 * <pre>
 *  number name role created revoked hash [rate] [expires=time] [bounds]
 * </pre>
 *
 * <p>Revoked keys stay in the file, so that no number is used twice. Each change replaces the whole file. A build
 * that does not know a bound cannot read the file, so it never takes a key for less confined than it is.
 */
public final class KeyFile {
    /** Size of a key. */
    public static final int KEY_BYTES = 32;

    private static final int MOST_KEYS = 65_535;
    private static final String HEADING = "# Change keys with `suanpan keys`. The journal has their numbers: delete no line.";
    private static final Pattern LINE = Pattern.compile(
        "([1-9][0-9]{0,4}) ([A-Za-z0-9._-]{1,64}) ([a-z]+) (\\S+) (\\S+) ([0-9a-f]{64})(?: ([1-9][0-9]{0,9}))?(?: expires=(\\S+))?"
            + "(?: (.+))?");
    private static final String VALID = "-";
    private static final HexFormat HEX = HexFormat.of();

    private final Path path;
    private final KeysNote note;

    /** Names a file in the data directory of its node. It need not exist. */
    public KeyFile(final Path path) {
        this(path, new KeysNote(path.resolveSibling(KeysNote.NAME)));
    }

    /** Names a file, and the note of the books whose keys it has. Neither need exist. */
    public KeyFile(final Path path, final KeysNote note) {
        this.path = path;
        this.note = note;
    }

    public Path path() {
        return path;
    }

    /**
     * Reads all keys, in the order of their numbers.
     *
     * @return empty = the file does not exist
     * @throws IOException if the file cannot be read or has an invalid line; names the line
     */
    public List<KeyRow> read() throws IOException {
        final List<KeyRow> rows = new ArrayList<>();
        if (!FileLookup.exists(path)) {
            return rows;
        }
        int line = 0;
        for (final String text : Files.readAllLines(path)) {
            line++;
            if (!text.isBlank() && !text.startsWith("#")) {
                final KeyRow row = row(text);
                if (row == null || (!rows.isEmpty() && row.number() <= rows.get(rows.size() - 1).number())) {
                    throw new IOException(path + ", line " + line + ": must be a rising number, name, role, time of creation, time of "
                        + "revocation or -, hash, and optionally a rate, expires=TIME and restrictions");
                }
                rows.add(row);
            }
        }
        return rows;
    }

    /** Whether the books know the number of a key as that of an earlier one. */
    boolean reusesNumber(final KeyRow row) throws IOException {
        final Map.Entry<Integer, Instant> used = note.used().ceilingEntry(row.number());
        return used != null && row.createdAt().isAfter(used.getValue());
    }

    private static KeyRow row(final String text) {
        final var fields = LINE.matcher(text);
        try {
            return !fields.matches() ? null : new KeyRow(Integer.parseInt(fields.group(1)), fields.group(2),
                Role.valueOf(fields.group(3).toUpperCase(Locale.ROOT)), fields.group(7) == null ? 0 : Integer.parseInt(fields.group(7)),
                Instant.parse(fields.group(4)), fields.group(5).equals(VALID) ? null : Instant.parse(fields.group(5)),
                fields.group(8) == null ? null : Instant.parse(fields.group(8)), fields.group(6),
                Bounds.parse(fields.group(9) == null ? "" : fields.group(9)));
        } catch (final IllegalArgumentException | DateTimeException e) {
            return null;
        }
    }

    /** Creates a key without a rate limit. */
    public String create(final String name, final Role role) throws IOException {
        return create(name, role, 0);
    }

    /** Creates a key that never expires. */
    public String create(final String name, final Role role, final int rate) throws IOException {
        return createUntil(name, role, rate, null);
    }

    /** Creates a key without bounds. */
    public String createUntil(final String name, final Role role, final int rate, final Instant expiresAt) throws IOException {
        return createWithin(name, role, rate, expiresAt, Bounds.NONE);
    }

    /**
     * Creates a key.
     *
     * @param name      letters, digits and {@code . _ -}; no valid key has it
     * @param role      what the key may do
     * @param rate      most commands a second; 0 = no limit
     * @param expiresAt time from which it is refused; null = never
     * @param bounds    bounds within which it may use its role
     * @return the key, which is stored nowhere: 64 hexadecimal digits
     * @throws IOException              if the file cannot be read or written
     * @throws IllegalArgumentException if the name cannot be used, or the role cannot have these bounds
     */
    public String createWithin(final String name, final Role role, final int rate, final Instant expiresAt, final Bounds bounds)
        throws IOException {
        final byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        change(rows -> add(rows, name, role, rate, expiresAt, hash(key), bounds));
        return HEX.formatHex(key);
    }

    /** Creates an entry without bounds for a certificate. */
    public void create(final String name, final Role role, final int rate, final X509Certificate certificate) throws IOException {
        create(name, role, rate, certificate, Bounds.NONE);
    }

    /**
     * Creates an entry for a certificate, with which a client can introduce itself instead of a key.
     *
     * @param certificate what the client shows; may be signed by itself
     */
    public void create(final String name, final Role role, final int rate, final X509Certificate certificate, final Bounds bounds)
        throws IOException {
        change(rows -> add(rows, name, role, rate, null, hash(encoded(certificate)), bounds));
    }

    static byte[] encoded(final X509Certificate certificate) {
        try {
            return certificate.getEncoded();
        } catch (final CertificateEncodingException e) {
            throw new IllegalArgumentException("certificate: cannot be encoded", e);
        }
    }

    private KeyRow add(final List<KeyRow> rows, final String name, final Role role, final int rate, final Instant expiresAt,
        final byte[] hash, final Bounds bounds) throws IOException {
        if (rate < 0) {
            throw new IllegalArgumentException("rate: must not be negative, is " + rate);
        }
        final Map.Entry<Integer, Instant> used = Files.isReadable(note.path()) ? note.used().lastEntry() : null; // the node checks too
        final int number = Math.max(rows.isEmpty() ? 0 : rows.get(rows.size() - 1).number(), used == null ? 0 : used.getKey()) + 1;
        final KeyRow row = new KeyRow(number, name, role, rate, now(), null, expiresAt, HEX.formatHex(hash), bounds);
        if (row(text(row)) == null) {
            throw new IllegalArgumentException("name: must be 1 to 64 letters, digits, dots, dashes or underscores, is " + name);
        }
        if (rows.stream().anyMatch(other -> other.name().equals(name) && other.revokedAt() == null)) {
            throw new IllegalArgumentException("name: there is a valid key " + name + "; revoke it first, or use another name");
        }
        if (number > MOST_KEYS) {
            throw new IllegalArgumentException("keys: a node can have " + MOST_KEYS + " in its life");
        }
        rows.add(row);
        return row;
    }

    /**
     * Revokes a key.
     *
     * @param name name of a valid key
     * @return the key as it was
     * @throws IOException              if the file cannot be read or written
     * @throws IllegalArgumentException if there is no such key
     */
    public KeyRow revoke(final String name) throws IOException {
        return change(rows -> revoke(rows, name));
    }

    private static KeyRow revoke(final List<KeyRow> rows, final String name) {
        for (int i = 0; i < rows.size(); i++) {
            final KeyRow row = rows.get(i);
            if (row.name().equals(name) && row.revokedAt() == null) {
                rows.set(i, new KeyRow(row.number(), name, row.role(), row.rate(), row.createdAt(), now(), row.expiresAt(), row.hash(),
                    row.bounds()));
                return row;
            }
        }
        throw new IllegalArgumentException("name: there is no valid key " + name);
    }

    private static Instant now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS);
    }

    private interface Change {
        KeyRow apply(List<KeyRow> rows) throws IOException;
    }

    /** Replaces the file. A second writer at the same time is refused, because it could lose the change of the first. */
    private KeyRow change(final Change change) throws IOException {
        DurableFiles.createDirectories(path.toAbsolutePath().getParent());
        final Path next = path.resolveSibling(path.getFileName() + ".new");
        try {
            Files.createFile(next, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (final FileAlreadyExistsException e) {
            throw new IOException(next + " exists: another process changes the keys. If there is none, delete this file", e);
        }
        try {
            final List<KeyRow> rows = read();
            final KeyRow changed = change.apply(rows);
            final StringBuilder text = new StringBuilder(HEADING).append('\n');
            rows.forEach(row -> text.append(text(row)).append('\n'));
            keepAccess(Files.writeString(next, text));
            DurableFiles.publish(next, path);
            return changed;
        } catch (final IOException | RuntimeException e) {
            Files.deleteIfExists(next);
            throw e;
        }
    }

    /** A file with another owner, group or mode could hide each change from the node's user. */
    private void keepAccess(final Path next) throws IOException {
        final boolean exists = FileLookup.exists(path);
        final PosixFileAttributes old = Files.readAttributes(exists ? path : path.toAbsolutePath().getParent(), PosixFileAttributes.class);
        if ((Integer) Files.getAttribute(next, "unix:uid") == 0) {
            Files.setOwner(next, old.owner());
        }
        if (exists) {
            if (old.permissions().contains(PosixFilePermission.GROUP_READ)) {
                Files.setAttribute(next, "posix:group", old.group());
            }
            Files.setPosixFilePermissions(next, old.permissions());
        }
    }

    private static String text(final KeyRow row) {
        return row.number() + " " + row.name() + ' ' + row.role().text() + ' ' + row.createdAt() + ' '
            + (row.revokedAt() == null ? VALID : row.revokedAt().toString()) + ' ' + row.hash()
            + (row.rate() == 0 ? "" : " " + row.rate()) + (row.expiresAt() == null ? "" : " expires=" + row.expiresAt())
            + (row.bounds().isNone() ? "" : " " + row.bounds());
    }

    static byte[] hash(final byte[] key) {
        return Sha256.start().digest(key);
    }
}
