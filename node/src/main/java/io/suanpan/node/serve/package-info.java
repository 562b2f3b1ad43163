/**
 * Server of a node in any role, with its ports. The main thread starts the components, looks after them until a signal or
 * a fault, and closes them in order. An embedded node opens the same ports, on threads of its own.
 */
@Internal
package io.suanpan.node.serve;

import io.suanpan.engine.api.Internal;
