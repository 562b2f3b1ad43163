package io.suanpan.node.serve;

import io.suanpan.access.KeyFile;
import io.suanpan.access.Keys;
import io.suanpan.access.KeysNote;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.log.Durability;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.settings.SettingsException;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keys with which a node starts. A node without keys lets everybody do everything, so a wrong name or a lost file must not lead there.
 */
final class StartKeys {
    private static final Logger LOG = LoggerFactory.getLogger(StartKeys.class);
    /** The service's settings name this file, and the service starts before its first key exists. */
    private static final Path OF_SERVICE = Path.of("/var/lib/suanpan/keys");

    private StartKeys() {}

    /**
     * Reads the keys.
     *
     * @param directory data directory of the node
     * @throws SettingsException if there are none, although there should be
     */
    static Keys read(final NodeSettings settings, final Path directory) throws IOException {
        final KeyFile file = settings.keys(directory);
        final Keys keys = new Keys(file);
        final KeysNote note = KeysNote.in(directory);
        keys.whenNeeded(() -> {
            if (settings.durability() != Durability.MEMORY || FileLookup.isDirectory(directory)) {
                write(note);
            }
        });
        if (keys.areNeeded()) {
            return keys;
        }
        final boolean exists = FileLookup.exists(file.path());
        final String fault = "keys.file: " + file.path() + (exists ? " has no key" : " does not exist");
        if (note.exists()) {
            throw new SettingsException(fault + ", but this node has had keys. Put the file back, correct the setting, or create new "
                + "keys. To let all clients in without a key, delete " + note.path(), null);
        }
        if (settings.namesKeys() && !exists && !file.path().equals(OF_SERVICE)) {
            throw new SettingsException(fault + ". Correct the setting, or create a key with suanpan keys create. To let all clients in "
                + "without a key, remove the setting", null);
        }
        if (settings.namesKeys()) {
            LOG.warn("{}, so CLIENTS NEED NO KEY. Create one with suanpan keys create", fault);
        }
        return keys;
    }

    private static void write(final KeysNote note) {
        try {
            note.put();
        } catch (final IOException e) { // a node must start on a full disk too
            LOG.warn("Cannot write {}, so a start without the file of keys would not be refused: {}", note.path(), e.toString());
        }
    }
}
