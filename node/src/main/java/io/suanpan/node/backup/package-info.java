/**
 * Copies of a cluster's books: a backup, the history of a new standby, and the fetch of a member that lacks purged log. They run on the
 * calling thread.
 */
@Internal
package io.suanpan.node.backup;

import io.suanpan.engine.api.Internal;
