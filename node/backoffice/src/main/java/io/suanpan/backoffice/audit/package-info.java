/**
 * Work on a journal without running a node: dumps its commands, verifies it, proves a live state and checks exports.
 * Only reads; main thread. Uses the engine, the journal, snapshots, {@code postings} and {@code export}.
 */
@Internal
package io.suanpan.backoffice.audit;

import io.suanpan.engine.api.Internal;
