/** Past states of the books from the files of a node, and the choice of the state at which a replay begins. Read-only. Main thread. */
@Internal
package io.suanpan.backoffice.past;

import io.suanpan.engine.api.Internal;
