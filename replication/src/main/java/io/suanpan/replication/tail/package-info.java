/** Reading of a cluster's log from an archive on this machine, without a consensus module. Runs on the calling thread. */
@Internal
package io.suanpan.replication.tail;

import io.suanpan.engine.api.Internal;
