/** Durable log of command batches on Chronicle Queue. Uses only the engine. */
@Internal(except = {
    ChronicleCommandLog.class, CommitStatus.class, JournalContext.class, JournalFiles.class, JournalProgress.class, JournalReader.class,
    ParametersMismatchException.class})
package io.suanpan.journal;

import io.suanpan.engine.api.Internal;
