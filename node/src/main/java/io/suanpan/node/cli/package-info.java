/**
 * Command line of a standalone node, and what all subcommands share: a {@link io.suanpan.node.cli.Verb} per subcommand,
 * exit codes, and common options. The packages below have the subcommands for the books, the journal and clusters.
 * Another module adds its own by naming a {@link io.suanpan.node.cli.Verb} under {@code META-INF/services}, and
 * becomes a tool in {@code distribution/pom.xml}. Everything runs on the main thread.
 */
@Internal
package io.suanpan.node.cli;

import io.suanpan.engine.api.Internal;
