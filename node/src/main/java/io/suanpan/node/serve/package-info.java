/**
 * Servers: engine and HTTP server from start to shutdown. The main thread starts the components, waits for a signal or
 * a fault, and closes them in order.
 */
@Internal
package io.suanpan.node.serve;

import io.suanpan.engine.api.Internal;
