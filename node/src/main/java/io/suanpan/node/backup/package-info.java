/**
 * Copies of a cluster's books: a backup, and the fetch by which members, standbys and backups get past a purged log. They run on the
 * calling thread.
 */
@Internal
package io.suanpan.node.backup;

import io.suanpan.engine.api.Internal;
