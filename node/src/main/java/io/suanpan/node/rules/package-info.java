/** Version of the ledger's rules: what operators see of it, and how they raise it while the node runs. */
@Internal
package io.suanpan.node.rules;

import io.suanpan.engine.api.Internal;
