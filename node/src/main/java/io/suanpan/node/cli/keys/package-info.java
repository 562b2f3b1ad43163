/** Subcommands for the keys of a node. They change its file; a running node reads it again. */
@Internal
package io.suanpan.node.cli.keys;

import io.suanpan.engine.api.Internal;
