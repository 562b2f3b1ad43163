package io.suanpan.backoffice.events;

import io.suanpan.engine.command.Command;

/**
 * Call that has answered {@code exists}, and that the books have noted: it adds a number of the channel, or under older rules has used up
 * a higher attempt. It moves nothing, but a restore must repeat it.
 */
public record RepeatEvent(long sequence, int index, long timestamp, int bookDate, Command call, EventRequest request)
    implements BookEvent {}
