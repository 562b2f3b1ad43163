/** Engine on Aeron Cluster. Uses engine, journal and snapshot. */
@Internal
package io.suanpan.replication;

import io.suanpan.engine.api.Internal;
