/**
 * Runs a script in the text format on an engine: one line in, one line out, in order.
 *
 * <p>The calling thread reads, parses and submits; another thread writes the answers. So lines overlap in the ring, and
 * an idle input never delays an answer. Uses the engine and the text format.
 */
@Internal
package io.suanpan.node.exec;

import io.suanpan.engine.api.Internal;
