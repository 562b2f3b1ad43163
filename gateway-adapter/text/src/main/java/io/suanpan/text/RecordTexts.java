package io.suanpan.text;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.CodeNames;
import io.suanpan.engine.command.Names.Subject;
import java.util.function.LongFunction;

/**
 * Texts that an answer shows beside the members of its records.
 *
 * @param references finds the reference of a transfer that has one, by its timestamp; may answer null
 * @param names      names of ledgers and codes
 */
public record RecordTexts(LongFunction<String> references, CodeNames names) {
    /** No references and no names. */
    public static final RecordTexts NONE = new RecordTexts(timestamp -> null, CodeNames.NONE);

    /** Texts of a node, with the names as they are now. */
    public static RecordTexts of(final Node node) {
        return new RecordTexts(node::reference, node.host().codeNames());
    }

    /** Writes a ledger and a code, each with its name if it has one. */
    void writeTerms(final long ledger, final Subject kind, final int code, final JsonBytes out) {
        writeName("ledger_name", names.of(Subject.LEDGER, ledger), out.name("ledger").plain(ledger));
        writeName("code_name", names.of(kind, code), out.name("code").plain(code));
    }

    private static void writeName(final String member, final String name, final JsonBytes out) {
        if (name != null) {
            out.name(member).escaped(name);
        }
    }
}
