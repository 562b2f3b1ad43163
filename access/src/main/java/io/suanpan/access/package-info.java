/**
 * Access to a node, for all its ports: keys with roles, their file, counters of refusals, the certificate, the common settings, the
 * entrance for event loops, and the requests of the binary protocol without their transport. The ports ask on any thread.
 */
@Internal
package io.suanpan.access;

import io.suanpan.engine.api.Internal;
