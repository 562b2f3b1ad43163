/**
 * Service that gives an embedded node the ports of {@code suanpan serve}. It is not in {@code suanpan-node}, because released programs
 * have that artifact, and must open no port.
 */
@Internal
package io.suanpan.ports;

import io.suanpan.engine.api.Internal;
