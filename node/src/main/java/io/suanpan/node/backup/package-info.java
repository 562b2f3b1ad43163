/**
 * Backup of a cluster by a process that is not a member: runs until it is asked to end, and reports its status. Runs on
 * the calling thread.
 */
@Internal
package io.suanpan.node.backup;

import io.suanpan.engine.api.Internal;
