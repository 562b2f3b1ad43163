/** The subcommands {@code reconcile}, {@code settle}, {@code night} and {@code breaks}. The node finds them as services. */
@Internal
package io.suanpan.backoffice.cli;

import io.suanpan.engine.api.Internal;
