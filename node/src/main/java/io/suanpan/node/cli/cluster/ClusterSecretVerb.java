package io.suanpan.node.cli.cluster;

import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import io.suanpan.replication.seal.ClusterSecret;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code suanpan cluster secret}: creates the file that lets processes into a cluster. */
@Command(name = "secret", description = "Creates the secret that authenticates and encrypts the UDP traffic of a cluster.",
    footer = {"",
        "Run it once. Copy the file to each member, standby, backup and cluster client, and name it in cluster.secret. Whoever has"
            + " it can act as a member. A cluster on loopback needs none."})
final class ClusterSecretVerb extends Verb {
    @Parameters(paramLabel = "FILE", description = "New file, which only its owner can read.")
    private Path file;

    @Override
    public Integer call() throws IOException {
        try {
            ClusterSecret.create(file);
        } catch (final FileAlreadyExistsException e) {
            throw VerbException.badInput(file + ": exists already, and a cluster may depend on it. Use it, or name a new file");
        } catch (final NoSuchFileException | AccessDeniedException e) {
            throw VerbException.badInput(file + ": its directory does not exist, or this user may not write to it");
        }
        out().println(file + " has the new secret " + ClusterSecret.read(file, false).fingerprints().getFirst()
            + ". Copy it to each machine of the cluster, and name it in cluster.secret");
        return ExitCode.OK;
    }
}
