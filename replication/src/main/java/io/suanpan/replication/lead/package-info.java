/**
 * Decides whether a leader gives way to the other members, and measures the facts for that. It has one thread, which never uses the disk.
 * {@code member} starts it, and the node carries the pulses between the members.
 */
@Internal
package io.suanpan.replication.lead;

import io.suanpan.engine.api.Internal;
