/** Subcommands that print the lists of a running node. They ask it over HTTP. */
@Internal
package io.suanpan.node.cli.lists;

import io.suanpan.engine.api.Internal;
