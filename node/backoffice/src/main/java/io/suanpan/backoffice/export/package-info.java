/**
 * Exports of a journal's postings, one line for each side of a posting, by replaying the commands into a new ledger.
 * Reads the journal, never a node; main thread. Uses the engine, the journal and {@code postings}.
 */
@Internal
package io.suanpan.backoffice.export;

import io.suanpan.engine.api.Internal;
