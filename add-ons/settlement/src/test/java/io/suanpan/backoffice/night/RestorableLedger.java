package io.suanpan.backoffice.night;

import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.acts.Act;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.StubLog;
import io.suanpan.tcp.TcpContext;
import io.suanpan.tcp.TcpDoor;
import java.io.IOException;

/** Ledger whose journal is in memory, with one backup of it. A backup or a restore replaces the client. */
final class RestorableLedger implements AutoCloseable {
    SuanpanClient client;

    private final int transfers;
    private StubLog journal;
    private StubLog backup;
    private Suanpan engine;
    private TcpDoor port;

    RestorableLedger() throws IOException {
        this(20_000);
    }

    RestorableLedger(final int transfers) throws IOException {
        this.transfers = transfers;
        open(new StubLog(), false);
    }

    void backUp() throws IOException {
        close();
        backup = journal;
        open(backup.reopened(), false);
    }

    /** Loses all since the backup, and opens the books for writes. */
    void restore() throws IOException {
        close();
        open(backup.reopened(), true);
    }

    @Override
    public void close() {
        client.close();
        port.close();
        engine.close();
    }

    private void open(final StubLog log, final boolean isRestored) throws IOException {
        journal = log;
        final LedgerContext ledger = new LedgerContext().accounts(100).holds(1_000);
        MapHistory.configure(ledger, transfers);
        engine = Suanpan.open(new SuanpanContext().commandLog(log).history(new MapHistory()).ledger(ledger));
        if (isRestored) {
            engine.execute(Act.RESTORED.command());
            engine.openBooks();
        }
        port = new TcpDoor(new TcpContext().port(0), new Node(engine, Durability.MEMORY));
        port.open();
        client = SuanpanClient.connect("127.0.0.1:" + port.port());
    }
}
