package io.suanpan.iso8583;

import com.solab.iso8583.IsoMessage;
import com.solab.iso8583.IsoType;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;

/** Messages of tests that need no socket. */
final class Messages {
    static final Clock CLOCK = Clock.fixed(Instant.parse("2026-11-11T12:00:00Z"), ZoneOffset.UTC);

    private Messages() {}

    /** Leaves out the fields that are empty. */
    static CardMessage of(final String type, final Map<Integer, String> fields) {
        final IsoMessage message = new IsoMessage();
        message.setType(Integer.parseInt(type, 16));
        fields.forEach((field, value) -> message.setValue(field, value.isEmpty() ? null : value, IsoType.LLVAR, 0));
        return new CardMessage(message);
    }
}
