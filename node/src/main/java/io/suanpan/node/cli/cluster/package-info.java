/** Subcommands for clusters: {@code suanpan cluster}, and the standby that follows one. */
@Internal
package io.suanpan.node.cli.cluster;

import io.suanpan.engine.api.Internal;
