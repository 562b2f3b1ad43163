package io.suanpan.backoffice.settle;

import io.suanpan.client.Command;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.ledger.Ageing;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.log.Durability;
import io.suanpan.tcp.TcpContext;
import io.suanpan.tcp.TcpDoor;
import java.io.IOException;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Ledger with few records in memory, whose history forgets when the test says so. */
public final class ForgetfulLedger implements AutoCloseable {
    private static final int IN_MEMORY = 50;

    public final SuanpanClient client;
    private final MapHistory history = new MapHistory();
    private final Suanpan engine;
    private final TcpDoor port;

    /** Opens books that have a number of records. */
    public ForgetfulLedger(final long records) throws IOException {
        final SuanpanContext context = new SuanpanContext().history(history).ledger(new LedgerContext().accounts(100).holds(100));
        MapHistory.configure(context.ledger(), IN_MEMORY);
        engine = Suanpan.open(context);
        port = new TcpDoor(new TcpContext().port(0), new Node(engine, Durability.MEMORY));
        port.open();
        client = SuanpanClient.connect("127.0.0.1:" + port.port());
        LongStream.of(1, 2).forEach(id -> client.execute(Command.openAccount(id).ledger(156).code(1)));
        Ageing.skipTo(engine, history, records);
    }

    /** Pays between other accounts, until the memory has nothing else. Returns the time of the first payment. */
    public long otherBusiness() {
        return IntStream.range(0, 2 * IN_MEMORY).mapToLong(i -> client
            .execute(Acquirer.identified(Command.transfer()).debitAccountId(1).creditAccountId(2).amount(1).ledger(156).code(1))
            .timestampNs())
            .min().orElseThrow();
    }

    public void forgetBefore(final long timeNs) {
        history.deleteBefore(timeNs);
    }

    /** Lets statements lack the rows that have left the memory, as damage does, or gives them back. */
    public void damage(final boolean isDamaged) {
        history.damageUpTo(isDamaged ? history.written() : 0);
    }

    @Override
    public void close() {
        client.close();
        port.close();
        engine.close();
    }
}
