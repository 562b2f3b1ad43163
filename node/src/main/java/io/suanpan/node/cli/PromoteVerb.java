package io.suanpan.node.cli;

import java.io.IOException;
import picocli.CommandLine.Command;

/** {@code suanpan promote}: makes a stopped standby the first member of a new cluster. */
@Command(name = "promote", description = "Promotes a stopped standby to the first member of a new cluster, after the main site is lost.",
    footer = {"", "It keeps the standby's files in DIR.standby. You can kill the command and run it again, until the member starts."})
public final class PromoteVerb extends RestoringVerb {
    @Override
    public Integer call() throws IOException {
        if (!namesNodes()) {
            throw usage("--nodes: is missing. Name the members of the lost cluster");
        }
        return report(prepare().promote());
    }
}
