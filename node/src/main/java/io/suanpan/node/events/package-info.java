/**
 * A node's list of recent events for the console: starts, elections, changes of members, and what operators have done. The server's
 * thread collects them. The list is no record: the journal is.
 */
@Internal
package io.suanpan.node.events;

import io.suanpan.engine.api.Internal;
