/**
 * Creation of a member's directory from a copy of the cluster's log: copies files, checks the copy as a member would,
 * and adjusts the journal. Runs on the calling thread.
 */
@Internal
package io.suanpan.replication.seed;

import io.suanpan.engine.api.Internal;
