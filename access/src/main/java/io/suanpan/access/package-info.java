/**
 * Access to a node, for all its ports: keys with roles, their file, counters of refusals, the certificate, the common settings, and
 * the entrance for event loops. The ports ask on any thread.
 */
@Internal
package io.suanpan.access;

import io.suanpan.engine.api.Internal;
