package io.suanpan.engine;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;

/** Standalone node of an engine, whose commands and status a test can replace. */
public class StubNode extends Node {
    private final Submitter commands;
    private final SuanpanStatus status;

    public StubNode(final Suanpan engine, final String durability, final Submitter commands, final SuanpanStatus status) {
        super(engine.host(), durability);
        this.commands = commands;
        this.status = status;
    }

    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        return commands.submit(batch, handler);
    }

    @Override
    public SuanpanStatus status() {
        return status;
    }
}
