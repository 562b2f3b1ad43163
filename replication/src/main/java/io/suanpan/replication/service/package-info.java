/**
 * Engine as a clustered service: it defines what every node does with each message of the log, on the thread on which
 * the cluster delivers it. {@link io.suanpan.replication.service.CommandApplier} makes all decisions, and does not
 * depend on Aeron.
 */
@Internal
package io.suanpan.replication.service;

import io.suanpan.engine.api.Internal;
