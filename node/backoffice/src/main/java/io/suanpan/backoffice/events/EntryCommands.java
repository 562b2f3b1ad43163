package io.suanpan.backoffice.events;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Flag;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.KeyFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.text.CommandWriter;
import io.suanpan.text.JsonBytes;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/** Copy of the commands of a journal entry, which its events share. One thread at a time. */
final class EntryCommands {
    private final UnsafeBuffer frames;
    private final int count;
    /** For a command, and for each of its references and details, the index of the next one; 0 = none. Null until one is written. */
    private int[] attached;
    // Indexes of the first and the last change in the chain that was written last.
    private int chainFirst;
    private int chainLast = -1;

    EntryCommands(final FrameWindow commands) {
        frames = new UnsafeBuffer(new byte[commands.bytes()]);
        count = commands.count();
        commands.copyTo(frames, 0);
    }

    void write(final int first, final int commands, final JsonBytes json) {
        json.startObject().name("commands").startArray();
        for (int i = first; i < first + commands; i++) {
            writeCommand(i, json);
        }
        json.endArray();
        final int key = CommandFrame.key(frames, offset(first));
        if (key != 0) {
            json.name("key").plain(key);
        }
        if ((KeyFrames.author(frames, offset(first)) & KeyFrames.OPERATOR) != 0) {
            json.name("operator").bool(true);
        }
        findChain(first);
        if (chainLast - chainFirst >= commands) {
            json.name("chain").startArray().plain(CommandFrame.sequence(frames, offset(chainFirst)))
                .plain(CommandFrame.sequence(frames, offset(chainLast))).endArray();
        }
        json.endObject();
    }

    long chain(final int member) {
        findChain(member);
        return CommandFrame.sequence(frames, offset(chainFirst));
    }

    private void writeCommand(final int index, final JsonBytes json) {
        final List<Integer> details = new ArrayList<>(1);
        CommandWriter.writeMembers(frames, offset(index), json.startObject());
        for (int i = nextAttached(index); i != 0; i = nextAttached(i)) {
            final int part = offset(i);
            if (Extension.REFERENCE.isAt(frames, part)) {
                json.name(Field.REFERENCE.text()).escaped(ReferenceFrames.text(frames, part));
            } else {
                details.add(part);
            }
        }
        CommandWriter.writeDetails(frames, offset(index), details, json);
        json.endObject();
    }

    private int nextAttached(final int index) {
        if (attached == null) {
            attached = new int[count];
            for (int i = count - 1; i > 0; i--) {
                if (operation(i) == Operation.REFERENCE && !Extension.BOUNDS.isAt(frames, offset(i))) {
                    final int command = i - ReferenceFrames.distance(frames, offset(i));
                    attached[i] = attached[command];
                    attached[command] = i;
                }
            }
        }
        return attached[index];
    }

    private void findChain(final int member) {
        if (member >= chainFirst && member <= chainLast) {
            return;
        }
        chainFirst = member;
        chainLast = member;
        for (int i = member - 1; i >= 0 && linksNext(i); i--) {
            chainFirst = isChange(i) ? i : chainFirst;
        }
        for (int i = member + 1; linksNext(i - 1); i++) {
            chainLast = isChange(i) ? i : chainLast;
        }
    }

    private boolean linksNext(final int index) {
        return (CommandFrame.flags(frames, offset(index)) & Flag.LINKED.bit(operation(index))) != 0
            && (CommandFrame.control(frames, offset(index)) & CommandFrame.END_OF_BATCH) == 0;
    }

    private boolean isChange(final int index) {
        return !operation(index).isRead() && !operation(index).isOfNodes();
    }

    private Operation operation(final int index) {
        return Operation.ofNumber(CommandFrame.operation(frames, offset(index)));
    }

    private static int offset(final int index) {
        return index << CommandFrame.SHIFT;
    }
}
