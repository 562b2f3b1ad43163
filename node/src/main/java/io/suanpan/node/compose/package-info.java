/** Opens members and standbys, and converts and rebuilds data directories. Main thread. */
@Internal
package io.suanpan.node.compose;

import io.suanpan.engine.api.Internal;
