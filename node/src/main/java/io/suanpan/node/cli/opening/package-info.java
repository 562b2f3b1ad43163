/** The subcommand {@code import}, which moves opening balances into a running node. */
@Internal
package io.suanpan.node.cli.opening;

import io.suanpan.engine.api.Internal;
