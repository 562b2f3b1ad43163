package io.suanpan.backoffice.events;

import io.suanpan.engine.command.Operation;

/** Call with a higher attempt that has answered {@code exists}. It moves nothing, but the books note it, so a restore must repeat it. */
public record AttemptEvent(long sequence, int index, long timestamp, int bookDate, Operation operation, EventRequest request)
    implements BookEvent {}
