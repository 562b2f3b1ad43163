package io.suanpan.node.cli.keys;

import io.suanpan.access.KeyFile;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.config.NodeSettings;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Options for the node whose keys a subcommand uses, for {@code @Mixin}. */
final class KeyFileChoice {
    @Option(names = "--data", paramLabel = "DIR", description = "Data directory of the node (default: ./data).")
    private Path data;

    @Option(names = "--config", paramLabel = "FILE", description = "Settings file of the node (HOCON), if it has one.")
    private Path config;

    /**
     * Work on the keys.
     *
     * @param <T> its result
     */
    interface Change<T> {
        T apply(KeyFile keys) throws IOException;
    }

    /** Does the work, and turns a refused name or rate into a message for the user. */
    <T> T change(final Change<T> change) throws IOException {
        try {
            final NodeSettings settings = NodeSettings.of(config);
            final Path directory = data == null ? settings.data() : data;
            if (!settings.namesKeys() && FileLookup.exists(directory.resolve("member-0.conf"))) {
                throw VerbException.badInput(directory + ": has the members of a local cluster, and each reads a file of keys of its own."
                    + " Set keys.file in the --config of both commands");
            }
            return change.apply(settings.keys(directory));
        } catch (final IllegalArgumentException e) {
            throw VerbException.badInput(e.getMessage());
        }
    }
}
