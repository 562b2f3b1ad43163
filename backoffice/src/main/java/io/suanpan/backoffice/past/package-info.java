/** Past states of the books, from the files of a stopped node. Read-only. Main thread. */
@Internal
package io.suanpan.backoffice.past;

import io.suanpan.engine.api.Internal;
