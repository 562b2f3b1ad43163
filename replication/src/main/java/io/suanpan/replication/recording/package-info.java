/**
 * Recordings of a cluster in this machine's archive, read on the calling thread: the log, and snapshots of the service.
 * Neighbours: {@code service} for principals, {@code state} for the part of a snapshot that follows Aeron's own.
 */
@Internal
package io.suanpan.replication.recording;

import io.suanpan.engine.api.Internal;
