package io.suanpan.node.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.host.OwnCommand;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.roster.Peers;
import io.suanpan.replication.member.ClusterMemberContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The directory of a member names its ledger, so that the next start can refuse parts of other books. */
@Tag(Campaign.LONG)
class MemberNoteTest {
    @Test
    void shouldNameANewLedgerThatStopsBeforeItsWatchHasLooked(@TempDir final Path home) throws IOException {
        final NodeSettings settings = NodeSettings.read(Files.writeString(home.resolve("suanpan.conf"), """
            ledger { accounts = 100, transfers = 1000, holds = 10 }
            node { warn-free-bytes = 2 MiB, reserve-free-bytes = 1 MiB }
            cluster { members = ["localhost:28140"], timeouts = patient }
            """));
        final Path data = Files.createDirectories(home.resolve("data"));
        final ClusterMemberContext context = settings.cluster().member().directory(data);
        context.service().ledger(MemberNode.ledger(settings, data).remembersAll(false));
        final long identity;
        try (MemberNode node = MemberNode.join(context, settings, Peers.NONE)) {
            Await.until("it is ready", () -> node.obstacle() == null);
            OwnCommand.send(node.host(), Command.of(Operation.OPEN_ACCOUNT).id(1).ledger(156).code(1).build()).join();
            identity = node.host().lineage().identity();
        }

        assertNotEquals(0, identity);
        assertEquals(identity, LineageNote.ofData(data).identity());
    }
}
