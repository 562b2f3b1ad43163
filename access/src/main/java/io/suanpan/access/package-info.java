/**
 * Protection of a node: keys with roles, their file, counters of refusals, and the certificate of the ports. The ports
 * ask on any thread. Uses only the names of the engine's operations.
 */
@Internal
package io.suanpan.access;

import io.suanpan.engine.api.Internal;
