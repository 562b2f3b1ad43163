/**
 * The list of a cluster's members, and who of them may vote. Aeron never compares the lists of its members, so this package does. The
 * decisions are pure functions; {@code RosterKeeper} runs them on a thread of its own, before and beside the member.
 */
@Internal
package io.suanpan.node.roster;

import io.suanpan.engine.api.Internal;
