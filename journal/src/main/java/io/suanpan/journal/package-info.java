/** Durable log of command batches on Chronicle Queue. Uses the engine. */
@Internal
package io.suanpan.journal;

import io.suanpan.engine.api.Internal;
