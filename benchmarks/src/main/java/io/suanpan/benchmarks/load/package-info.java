/**
 * Load generator: makes the calls of a mix and keeps its own books of them. Its sessions run in a closed loop or at a fixed rate. Driver
 * threads send, and a thread of the target answers. Uses only the engine and the client.
 */
@Internal
package io.suanpan.benchmarks.load;

import io.suanpan.engine.api.Internal;
