/** Sizes of the ledger's tables: what operators see of them, and how they enlarge them while the node runs. */
@Internal
package io.suanpan.node.sizes;

import io.suanpan.engine.api.Internal;
