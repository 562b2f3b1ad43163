package io.suanpan.backoffice.events;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.ResultCode;

/**
 * Repeat of a call that the books have noted: it adds a number of the channel, or under older rules has used up
 * a higher attempt. It moves nothing, but a restore must repeat it.
 */
public record RepeatEvent(long sequence, int index, long timestamp, int bookDate, Command call, ResultCode result,
    EventRequest request) implements BookEvent {}
