/**
 * Binary TCP server of a node, on Netty. It carries the frames of the engine as they are; {@code docs/reference/protocol.md}
 * describes the bytes.
 *
 * <p>Each connection belongs to one event loop, which reads its requests, submits them and writes its answers. The
 * engine's thread only copies results into a buffer that is already there.
 */
@Internal
package io.suanpan.tcp;

import io.suanpan.engine.api.Internal;
