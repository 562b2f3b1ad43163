/** Keeps the history's writer out of the way of the ledger and the journal. The writer's thread, and one that fsyncs files. */
@Internal
package io.suanpan.history.pace;

import io.suanpan.engine.api.Internal;
