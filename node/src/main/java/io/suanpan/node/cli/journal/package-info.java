/** Subcommands for the journal of a stopped node: verify, dump, archive and retain. */
@Internal
package io.suanpan.node.cli.journal;

import io.suanpan.engine.api.Internal;
