/**
 * Automatic limits on a member's disk use: takes cluster snapshots, deletes old ones, and purges the part of the log
 * that no member needs. Runs on its own thread, beside those of {@code member}, which starts it. Knows the member only
 * as {@link UpkeptMember}.
 */
@Internal
package io.suanpan.replication.upkeep;

import io.suanpan.engine.api.Internal;
