/** Subcommands that read the books from the files of a node: audit, export and statement. */
@Internal
package io.suanpan.node.cli.books;

import io.suanpan.engine.api.Internal;
