/**
 * Writing through Chronicle Queue: opening after a crash, appending and rolling by size. Two background threads help
 * the appender: {@code PageToucher} ahead of it (disk blocks and pages), {@code QueueSyncer} behind it (syncing to
 * disk). Uses {@code entry} and {@code file}.
 */
@Internal
package io.suanpan.journal.queue;

import io.suanpan.engine.api.Internal;
