/**
 * What a node knows of the feeds beside it: their notes in its directory, and the metrics from them. Any thread, any process. Uses
 * the journal and the HTTP server's metrics.
 */
@Internal
package io.suanpan.node.feeds;

import io.suanpan.engine.api.Internal;
