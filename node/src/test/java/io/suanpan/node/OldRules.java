package io.suanpan.node;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.node.config.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;

/** Directories that follow version 2 of the rules, with any settings. */
final class OldRules {
    /** Chain whose second command gets another result under version 3. It needs {@link NightShift#ACCOUNTS}. */
    static final String ID_TWICE = "[" + linked(NightShift.payment(7_777_777)) + "," + linked(NightShift.payment(7_777_777)) + ","
        + NightShift.payment(7_777_778) + "]";

    private OldRules() {}

    /** Writes a data directory with one read in its journal. */
    static void begin(final Path data, final String text) throws IOException {
        final NodeSettings settings = NodeSettings.read(Files.writeString(data.resolveSibling("old-rules.conf"), text));
        final LedgerContext ledger = settings.ledger(new TreeMap<>());
        final ChronicleCommandLog log = ChronicleCommandLog.open(
            settings.journal().directory(data).durability(Durability.DISK).parameters(ledger.parameters()));
        try (Suanpan engine = Suanpan.open(settings.engine().ledger(ledger).commandLog(log).state(empty -> empty.rules(RulesVersion.V2)))) {
            engine.execute(Command.of(Operation.LOOKUP_ACCOUNT).id(1).build());
        }
    }

    private static String linked(final String command) {
        return command.replace("}", ",'flags':['linked']}");
    }
}
