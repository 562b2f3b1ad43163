/**
 * Watches over a running node in any role: its disk, clock, tables and rules. One thread looks several times a second: the server's,
 * or that of an embedded node. The watch for a standstill has a thread of its own.
 */
@Internal
package io.suanpan.standalone.watch;

import io.suanpan.engine.api.Internal;
