package io.suanpan.snapshot.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Snapshots of a data directory that are no snapshot files: those of a cluster member or a standby. */
public interface Recordings {
    /** First file of each snapshot. */
    List<Path> list();

    /** Opens the first file of a recording, or a plain snapshot file. */
    SnapshotBytes open(Path file) throws IOException;
}
