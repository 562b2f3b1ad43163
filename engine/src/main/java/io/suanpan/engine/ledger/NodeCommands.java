package io.suanpan.engine.ledger;

import io.suanpan.engine.acts.NightNote;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.ledger.answers.ResultWriter;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FormatOneBooks;
import io.suanpan.engine.ledger.recall.Recalls;
import io.suanpan.engine.ledger.rules.References;
import org.agrona.concurrent.UnsafeBuffer;

/** Commands that nodes send themselves, and frames that serve other commands. No rule declines them. */
final class NodeCommands {
    private static final int CHECKPOINT = Operation.CHECKPOINT.number();
    private static final int RECALL = Operation.RECALL.number();
    private static final int RECORD = Operation.RECORD.number();
    private static final int GROW = Operation.GROW.number();
    private static final int UPGRADE = Operation.UPGRADE.number();
    private static final int ACT = Operation.ACT.number();
    private static final int REFERENCE = Operation.REFERENCE.number();

    private final Books books;
    private final Timeline timeline;
    private final Checkpoints checkpoints;
    private final Recalls recalls;
    private final References references;
    private final ResultWriter writer;

    NodeCommands(
        final Books books, final Timeline timeline, final Checkpoints checkpoints, final Recalls recalls, final References references,
        final ResultWriter writer) {
        this.books = books;
        this.timeline = timeline;
        this.checkpoints = checkpoints;
        this.recalls = recalls;
        this.references = references;
        this.writer = writer;
    }

    /** Applies one, and writes its result. */
    ResultCode apply(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final int operation) {
        if (operation == CHECKPOINT) {
            return checkpoints.apply(commands, command, results, result);
        }
        if (operation == REFERENCE) {
            takeReference(commands, command, results, result);
            return ResultCode.OK;
        }
        if (operation == RECORD) {
            recalls.take(commands, command);
        } else if (operation == GROW) {
            books.grow(TableRows.decode(commands, command));
        } else if (operation == UPGRADE) {
            upgrade(commands, command);
        } else if (operation == ACT) {
            timeline.onAct(commands, command);
            noteNight(commands, command);
        } else if (operation != RECALL) {
            throw new IllegalStateException("operation: " + operation + " at sequence "
                + CommandFrame.sequence(commands, command) + " is unknown to this ledger");
        }
        writer.plain(commands, command, results, result, ResultCode.OK);
        return ResultCode.OK;
    }

    /** Applies an extension. Its command was applied before. */
    void takeReference(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        references.take(commands, command);
        if (references.isAnswered(commands, command)) {
            writer.plain(commands, command, results, result, ResultCode.OK);
        }
    }

    private void noteNight(final UnsafeBuffer commands, final int command) {
        final long idLo = CommandFrame.idLo(commands, command);
        if (NightNote.isNote(idLo) && books.rules().has(RuleChange.NIGHTS)) {
            books.nights.set(NightNote.of(CommandFrame.idHi(commands, command), idLo), CommandFrame.timestamp(commands, command));
        }
    }

    private void upgrade(final UnsafeBuffer commands, final int command) {
        final long wanted = CommandFrame.idLo(commands, command);
        if (FormatOneBooks.isMarked(commands, command)) {
            books.beginHistory();
            books.formatOne.end(commands, command);
        } else if (!books.rules().has(RuleChange.HISTORY)) {
            books.formatOne.end(commands, command);
        }
        books.rules(RulesVersion.of(Math.max(books.rules().number(), wanted)));
        timeline.onRules(CommandFrame.timestamp(commands, command));
    }
}
