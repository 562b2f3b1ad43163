/**
 * Byte format of a snapshot: its layout, its header, its pages. No files and no threads; each object belongs to one
 * thread.
 */
@Internal(except = {"Compression", "SnapshotException", "SnapshotFacts"})
package io.suanpan.snapshot.format;

import io.suanpan.engine.api.Internal;
