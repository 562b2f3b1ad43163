/**
 * Notes that feeds write into the directory of a node, and the metrics from them. Any thread, any process. Uses
 * the journal and the HTTP server's metrics.
 */
@Internal
package io.suanpan.node.feeds;

import io.suanpan.engine.api.Internal;
