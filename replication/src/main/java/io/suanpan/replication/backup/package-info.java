/**
 * Copy of a cluster's log and snapshots, kept by a process that is not a member and has no vote. Aeron's
 * {@code ClusterBackup} copies, on the threads of archive, media driver and backup agent. The caller's thread opens,
 * closes and reads the status.
 */
@Internal
package io.suanpan.replication.backup;

import io.suanpan.engine.api.Internal;
