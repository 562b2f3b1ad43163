/** The subcommand {@code settle}, which pays merchants through a running node. */
@Internal
package io.suanpan.node.cli.settle;

import io.suanpan.engine.api.Internal;
