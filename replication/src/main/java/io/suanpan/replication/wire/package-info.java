/**
 * Messages between a cluster and its clients: their layout, read and written in place. No threads, no I/O, and no
 * Aeron: any transport that keeps the order of bytes can carry them.
 *
 * <p>All integers are little-endian. The commands and results inside are the frames of
 * {@link io.suanpan.engine.command.CommandFrame} and {@link io.suanpan.engine.command.ResultFrame}, as in the ring and
 * in the journal.
 */
@Internal(except = "MessageRefusal")
package io.suanpan.replication.wire;

import io.suanpan.engine.api.Internal;
