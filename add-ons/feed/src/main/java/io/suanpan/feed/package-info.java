/**
 * The verb {@code feed}: a second ledger that follows the journal of a node, and delivers its events. One thread reads, and one
 * delivers. It is a tool, so no node has it on its class path.
 */
@Internal
package io.suanpan.feed;

import io.suanpan.engine.api.Internal;
