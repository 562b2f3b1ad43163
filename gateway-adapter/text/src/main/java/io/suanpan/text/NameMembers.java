package io.suanpan.text;

import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.NameFrames;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Names.Subject;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.sbe.NameResultDecoder;

/** Members of {@code set_name} and {@code lookup_name}, and of their answers. Stateless. */
final class NameMembers {
    private NameMembers() {}

    /** Checks that a command has one subject, and that {@code set_name} has one text. */
    static void require(final CommandMembers members, final Operation operation) throws TextFault {
        Field subject = null;
        for (final Subject kind : Subject.values()) {
            final Field field = NameFrames.field(kind);
            if (members.has(field)) {
                if (subject != null || (members.hi(field) | members.lo(field)) == 0) {
                    throw fault(members, field, subject == null ? "must not be 0" : "cannot be combined with " + subject.text());
                }
                subject = field;
            }
        }
        if (subject == null) {
            throw fault(members, Field.ACCOUNT_ID,
                "is missing; " + operation.text() + " needs it, or ledger, account_code or transfer_code");
        }
        if (members.has(Field.OWNER) && (members.has(Field.NAME) || subject != Field.ACCOUNT_ID)) {
            throw fault(members, Field.OWNER,
                subject == Field.ACCOUNT_ID ? "cannot be combined with a name; send two commands" : "only an account has one");
        }
        if (operation == Operation.SET_NAME && !members.has(Field.OWNER) && !members.has(Field.NAME)) {
            throw fault(members, Field.NAME, "is missing; set_name needs it, or an owner");
        }
    }

    private static TextFault fault(final CommandMembers members, final Field field, final String rule) {
        return new TextFault(members.index(), field.text(), rule);
    }

    /** Writes an answer. The id of an account is written already. */
    static void write(final NameResultDecoder result, final JsonBytes out) {
        final Names names = NameFrames.of(result);
        if (names.subject() != Subject.ACCOUNT) {
            out.name(NameFrames.field(names.subject()).text()).plain(names.number());
        }
        out.name("result").text(ResultCode.OK.text()).name("sequence").plain(result.sequence()).name("timestamp").plain(result.timestamp())
            .name(Field.NAME.text()).escaped(names.name());
        if (names.subject() == Subject.ACCOUNT) {
            out.name(Field.OWNER.text()).escaped(names.owner());
        }
    }
}
