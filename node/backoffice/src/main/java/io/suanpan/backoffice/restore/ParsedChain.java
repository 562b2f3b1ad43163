package io.suanpan.backoffice.restore;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCodec;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.ids.AttemptIds;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.text.CommandParser;
import io.suanpan.text.JsonBytes;
import io.suanpan.text.TextFault;
import io.suanpan.text.TextLine;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;

/** Saved commands as a batch. Reusable. */
final class ParsedChain {
    /** Ends a chain whose last command was a read. */
    private static final JsonValue READ = JsonValue.parse("{\"op\":\"lookup_account\",\"id\":1}");

    final CommandBatch batch = new CommandBatch(CommandBatch.MAX_COMMANDS);
    private final CommandParser parser = new CommandParser(false);
    private final AttemptIds attempts = new AttemptIds();
    private final JsonBytes json = new JsonBytes(1_024);

    /** Fills the batch. A command that is not valid is an {@link IllegalArgumentException}. */
    TextLine parse(final List<JsonValue> commands) {
        json.clear().startArray();
        commands.forEach(command -> command.write(json));
        if (Saved.isLinked(commands.get(commands.size() - 1))) {
            READ.write(json);
        }
        json.endArray();
        try {
            return parser.parse(json.bytes(), 0, json.length(), batch);
        } catch (final TextFault e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Id in a field of the first command. */
    Id128 id(final Field field) {
        return new Id128(field.hi(batch.buffer(), 0), field.lo(batch.buffer(), 0));
    }

    /** The last command, if it is a call on an order that has attempts; otherwise null. */
    Command call() {
        int number = batch.count() - 1;
        while (number > 0 && !Extension.ORDER_NUMBER.isAt(batch.buffer(), number * CommandFrame.BYTES)) {
            number--;
        }
        final FrameWindow frames = new FrameWindow(CommandFrame.BYTES).wrap(batch.buffer(), batch.count());
        final Command call = number > 0 ? OrderCodec.decode(frames, number) : null;
        return call != null && Fields.of(call.operation()).list().contains(Field.ORDER_ATTEMPT) ? call : null;
    }

    /** Corrects the times in the records of payouts. */
    void move(final PayoutTimes starts) {
        final UnsafeBuffer frames = batch.buffer();
        for (int at = 0; at < batch.count() << CommandFrame.SHIFT; at += CommandFrame.BYTES) {
            if (Payment.isLeg(Operation.ofNumber(CommandFrame.operation(frames, at)))) {
                final Id128 userData = starts.userData(new Id128(CommandFrame.idHi(frames, at), CommandFrame.idLo(frames, at)),
                    new Id128(CommandFrame.userData128Hi(frames, at), CommandFrame.userData128Lo(frames, at)));
                Field.USER_DATA_128.put(frames, at, userData.hi(), userData.lo());
            }
        }
    }

    /** Ids of all attempts before those in the batch. If it has succeeded, they were declined, even if no file says so. */
    Set<Id128> earlierAttempts() {
        final UnsafeBuffer frames = batch.buffer();
        final Set<Id128> ids = new LinkedHashSet<>();
        for (int at = 0; at < batch.count() << CommandFrame.SHIFT; at += CommandFrame.BYTES) {
            final Operation operation = Operation.ofNumber(CommandFrame.operation(frames, at));
            if (Fields.of(operation).list().contains(Field.PREVIOUS_ID)) {
                ids.add(new Id128(Field.PREVIOUS_ID.hi(frames, at), Field.PREVIOUS_ID.lo(frames, at)));
            } else if (Extension.PREVIOUS_ID.isAt(frames, at)) {
                ids.add(new Id128(CommandFrame.idHi(frames, at), CommandFrame.idLo(frames, at)));
            } else if (Extension.REFERENCE.isAt(frames, at)) {
                attempts.derive(frames, at - ReferenceFrames.distance(frames, at) * CommandFrame.BYTES, at);
                ids.add(new Id128(attempts.hi(AttemptIds.PREVIOUS), attempts.lo(AttemptIds.PREVIOUS)));
                for (int i = 0; i < attempts.earlierIds(); i++) {
                    attempts.earlier(i);
                    ids.add(new Id128(attempts.hi(AttemptIds.EARLIER), attempts.lo(AttemptIds.EARLIER)));
                }
            }
        }
        ids.remove(Id128.ZERO);
        return ids;
    }
}
