/**
 * Interfaces of a durable command log, for writing and for reading it back. The journal implements them; the engine
 * does not know how.
 */
@Internal
package io.suanpan.engine.log;

import io.suanpan.engine.api.Internal;
