package io.suanpan.node.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Stub for a subcommand of another module. It does what its argument says. */
@Command(name = "stub", description = "Does what it is told.")
public final class StubVerb extends Verb {
    @Parameters(index = "0")
    private String order;

    @Override
    public Integer call() {
        return switch (order) {
            case "fail" -> throw VerbException.failed("the disk is full", null);
            case "refuse" -> throw VerbException.badInput("line 3: no such op");
            case "break" -> throw new IllegalStateException("slot claimed twice");
            default -> {
                out().println(Terminal.of(spec));
                yield ExitCode.OK;
            }
        };
    }
}
