/** The subcommand {@code bridges}, which joins clusters to a set, and compares their bridge accounts. */
@Internal
package io.suanpan.node.cli.bridges;

import io.suanpan.engine.api.Internal;
