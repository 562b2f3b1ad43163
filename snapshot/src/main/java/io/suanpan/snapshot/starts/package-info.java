/** Old snapshots for the readers of past dates. A background thread of the node keeps them; the back office reads them. */
@Internal
package io.suanpan.snapshot.starts;

import io.suanpan.engine.api.Internal;
