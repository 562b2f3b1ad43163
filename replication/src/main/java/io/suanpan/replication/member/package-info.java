/**
 * Cluster member in this process: its settings and its components, which are media driver, archive, consensus module
 * and service. Everything runs on threads of Aeron's agents; opening and closing on the caller's.
 */
@Internal
package io.suanpan.replication.member;

import io.suanpan.engine.api.Internal;
