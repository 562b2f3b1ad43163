package io.suanpan.engine.log;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Rule of sequence and time, for standalone nodes and clusters alike. Sequences have no gap. The timestamp of a command
 * is the given time, or one nanosecond after the command before it if that is later. A command that can make several legs
 * takes one nanosecond for each, because no two postings have the same timestamp.
 */
public final class Numbering {
    private Numbering() {}

    /**
     * Numbers and stamps the commands of a journal entry, and marks its end.
     *
     * @param commands      complete batches; at least one command
     * @param timeNs        current time, nanoseconds since 1970
     * @param lastSequence  sequence of the command before them
     * @param lastTimestamp timestamp of the command before them
     * @param before        rules before these commands
     * @return rules after them
     */
    public static RulesVersion number(
        final FrameWindow commands, final long timeNs, final long lastSequence, final long lastTimestamp, final RulesVersion before) {
        final UnsafeBuffer buffer = commands.buffer();
        final int count = commands.count();
        RulesVersion rules = before;
        long timestamp = lastTimestamp;
        for (int i = 0; i < count; i++) {
            final int offset = commands.offset(i);
            final int room = rules.has(RuleChange.LEGS_AND_FEES) ? CommandFrame.mostLegs(buffer, offset) : 1;
            // The last nanosecond is never used, because no time could follow it.
            if (timestamp >= Long.MAX_VALUE - room || timeNs == Long.MAX_VALUE) {
                throw new IllegalStateException("clock: the time does not fit into 63 bits of nanoseconds");
            }
            timestamp = Math.max(timeNs, timestamp + room);
            CommandFrame.stamp(buffer, offset, timestamp, lastSequence + 1 + i);
            if (rules != RulesVersion.NEWEST && CommandFrame.operation(buffer, offset) == Operation.UPGRADE.number()) {
                rules = RulesVersion.of(Math.max(rules.number(), CommandFrame.idLo(buffer, offset)));
            }
        }
        CommandFrame.control(buffer, commands.offset(count - 1), CommandFrame.END_OF_BATCH | CommandFrame.END_OF_ENTRY);
        return rules;
    }
}
