/**
 * Measurements of a cluster: the loads of every run, sent through a client, and the silence after the leader is lost.
 * Knows the client, but not Aeron, nor how members are started or killed.
 */
@Internal
package io.suanpan.benchmarks.cluster;

import io.suanpan.engine.api.Internal;
