package io.suanpan.node.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.github.luben.zstd.ZstdInputStream;
import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.Node;
import io.suanpan.engine.log.Durability;
import io.suanpan.node.SuanpanCommand;
import io.suanpan.node.cli.Terminal;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.damage.DataDirectory;
import io.suanpan.node.exec.Script;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Unpacked directories of a released build, with its settings and its answers. {@code write_released_data.py} describes the files.
 *
 * @param home directory that has them
 */
public record ReleasedData(Path home) {
    /** Release that wrote format 1. */
    public static final String FORMAT_1 = "79e2dab6";
    /** Release that wrote format 2. */
    public static final String FORMAT_2 = "0a681893";

    /**
     * Unpacks test data.
     *
     * @param kind    {@code standalone}, {@code aging}, {@code killed}, {@code indexed} or {@code cluster}
     * @param without directories that the test does not read
     */
    public static ReleasedData unpack(final String commit, final String kind, final Path home, final String... without)
        throws IOException, InterruptedException {
        final Process tar = new ProcessBuilder(Stream.concat(
            Stream.of("tar", "--extract", "--touch", "--no-same-owner", "--directory", home.toString()),
            Stream.of(without).map(directory -> "--exclude=./" + directory)).toList()).redirectErrorStream(true).start();
        try (InputStream in = new ZstdInputStream(Files.newInputStream(Path.of("src/test/resources/released", commit + '-' + kind
            + ".tar.zst"))); OutputStream out = tar.getOutputStream()) {
            in.transferTo(out);
        }
        final String said = new String(tar.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, tar.waitFor(), said);
        return new ReleasedData(home);
    }

    /** A file or directory. */
    public Path path(final String name) {
        return home.resolve(name);
    }

    /** Lines of a file. */
    public List<String> lines(final String name) throws IOException {
        return Files.readAllLines(path(name));
    }

    /** Settings with which the released build ran. */
    public NodeSettings settings() {
        return NodeSettings.read(path("suanpan.conf"));
    }

    /** Prepares a standalone node on one of the directories. */
    public EngineOpening opening(final String directory) {
        return new EngineOpening(settings()).keptIn(path(directory), Durability.PROCESS);
    }

    /** Runs the program in this process, and returns all its output. A word that begins with {@code @} names a file of this data. */
    public String run(final int exitCode, final String arguments) {
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(said, true);
        final int ended = new SuanpanCommand(Terminal.NONE, out, out).run(words(arguments));
        assertEquals(exitCode, ended, arguments + ": " + said);
        return said.toString();
    }

    /** Words of a command line, as for {@link #run}. */
    public String[] words(final String arguments) {
        return Stream.of(arguments.split(" ")).map(word -> word.startsWith("@") ? path(word.substring(1)).toString() : word)
            .toArray(String[]::new);
    }

    /** Checksums of all files in a directory, by name. */
    public Map<Path, Long> checksums(final String directory) throws IOException {
        final Map<Path, Long> checksums = new TreeMap<>();
        for (final Path file : DataDirectory.files(path(directory))) {
            final CRC32C crc = new CRC32C();
            crc.update(Files.readAllBytes(path(directory).resolve(file)));
            checksums.put(file, crc.getValue());
        }
        return checksums;
    }

    /** Checks of a standalone node's books. */
    public ReleasedBooks books(final NodeEngine node) {
        return new ReleasedBooks(this, commands -> {
            final ByteArrayOutputStream out = new ByteArrayOutputStream();
            final Script script = new Script(node.engine()::submit, null,
                new ByteArrayInputStream(commands.getBytes(StandardCharsets.UTF_8)), out);
            script.on(new Node(node.engine(), node.durability()), 0).run();
            return FlatJson.of(out.toString(StandardCharsets.UTF_8));
        });
    }
}
