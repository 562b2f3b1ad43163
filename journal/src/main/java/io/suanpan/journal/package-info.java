/** Durable log of command batches on Chronicle Queue. Uses only the engine. */
@Internal(except = {
    "ChronicleCommandLog", "CommitStatus", "JournalContext", "JournalFiles", "JournalProgress", "JournalReader",
    "ParametersMismatchException"})
package io.suanpan.journal;

import io.suanpan.engine.api.Internal;
