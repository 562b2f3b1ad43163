/** Durable log of command batches on Chronicle Queue. Uses the engine, and opens a history for an engine that has none. */
@Internal(except = {
    "ChronicleCommandLog", "CommitStatus", "JournalContext", "JournalFiles", "JournalProgress", "JournalReader",
    "ParametersMismatchException"})
package io.suanpan.journal;

import io.suanpan.engine.api.Internal;
