/**
 * Composition of the program: reads the configuration, recovers the state, opens the gateways, runs the command line.
 */
@Internal
package io.suanpan.node;

import io.suanpan.engine.api.Internal;
