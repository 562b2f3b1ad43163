/**
 * Ledgers in other processes, measured as a gateway sees them: a node behind its network ports, Redis, and
 * PostgreSQL. One thread starts and ends them. Clients that wait for their answers have a thread each.
 */
@Internal
package io.suanpan.benchmarks.remote;

import io.suanpan.engine.api.Internal;
