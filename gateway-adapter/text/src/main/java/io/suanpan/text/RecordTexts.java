package io.suanpan.text;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.CodeNames;
import io.suanpan.engine.command.Names.Subject;
import io.suanpan.engine.log.RecordHistory;
import java.util.function.IntFunction;
import java.util.function.LongFunction;

/**
 * Texts that an answer shows beside the members of its records.
 *
 * @param references finds the reference of a transfer that has one, by its timestamp; may answer null. An empty text = it is lost
 * @param names      names of ledgers and codes
 * @param keys       finds the name of a key by its number; may answer null
 */
public record RecordTexts(LongFunction<String> references, CodeNames names, IntFunction<String> keys) {
    /** No references and no names. */
    public static final RecordTexts NONE = new RecordTexts(timestamp -> null, CodeNames.NONE);

    /** Creates texts without the names of keys. */
    public RecordTexts(final LongFunction<String> references, final CodeNames names) {
        this(references, names, key -> null);
    }

    /** Texts of a node, with the names as they are now. */
    public static RecordTexts of(final Node node) {
        return new RecordTexts(timestamp -> reference(node, timestamp), node.host().codeNames());
    }

    /** The same texts with the names of keys. */
    public RecordTexts withKeys(final IntFunction<String> keyNames) {
        return new RecordTexts(references, names, keyNames);
    }

    /** Writes the key that has made a record, if it has one. */
    void writeKey(final int key, final JsonBytes out) {
        if (key != 0) {
            writeName("key_name", keys.apply(key), out.name("key").plain(key));
        }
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

    private static String reference(final Node node, final long timestamp) {
        final String found = node.reference(timestamp);
        final RecordHistory history = node.history();
        return found == null && history != null && history.references().areLost() ? "" : found;
    }
}
