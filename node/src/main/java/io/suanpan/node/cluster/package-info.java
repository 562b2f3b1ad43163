/**
 * HTTP view of cluster members: the status that a member reports, and a client that asks several members and compares
 * their answers. Reports run on the HTTP server's threads, the client on the caller's.
 */
@Internal
package io.suanpan.node.cluster;

import io.suanpan.engine.api.Internal;
