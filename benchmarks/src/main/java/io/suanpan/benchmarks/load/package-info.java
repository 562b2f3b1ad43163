/**
 * Load generator: encodes commands directly into batches, for logical sessions whose threads run in a closed loop or at
 * a fixed rate. Driver threads send, the ring's egress thread answers; neither allocates. Uses only the engine.
 */
@Internal
package io.suanpan.benchmarks.load;

import io.suanpan.engine.api.Internal;
