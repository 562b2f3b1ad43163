package io.suanpan.backoffice.events;

import io.suanpan.engine.command.Command;

/**
 * Command that has opened or changed an account, or has set a name or a fee rule.
 *
 * @param command the command; that of a rule has the fees and the version
 */
public record ChangeEvent(long sequence, int index, long timestamp, int bookDate, Command command, EventRequest request)
    implements BookEvent {}
