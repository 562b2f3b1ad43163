package io.suanpan.spring;

import io.suanpan.client.Clusters;
import io.suanpan.client.Coordinator;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** Clusters of {@code suanpan.clusters}, each with its own client, outbox and branches. It does not change after the start. */
final class ClusterSet implements AutoCloseable {
    final Ledgers ledgers = new Ledgers();
    final Clusters clusters;
    private final List<LedgerWallets> wallets = new ArrayList<>();
    /** Empty if the application has no database. */
    private final List<Outbox> outboxes = new CopyOnWriteArrayList<>();

    /**
     * Checks the list before an outbox delivers anything.
     *
     * @param dataSource null = there is none
     */
    ClusterSet(final SuanpanProperties properties, final Coordinator coordinator, final DataSource dataSource, final Counters counters)
        throws IOException, NoSuchAlgorithmException {
        if (properties.getRows().stream().anyMatch(rows -> rows.getKind() == Wallet.FEES)) {
            throw new IllegalStateException("suanpan.rows: cannot copy wallets for fees, because each cluster has a part of them");
        }
        try {
            for (final String members : properties.getClusters()) {
                final List<String> addresses = Arrays.asList(members.trim().split("\\s*,\\s*", -1));
                ledgers.add(SuanpanAutoConfiguration.client(properties, addresses), new Counters());
                LedgerCheck.atStart(client(ledgers.clients.size()), properties, addresses);
            }
            final boolean hasRows = dataSource != null && !properties.getRows().isEmpty();
            clusters = Clusters.of(coordinator, ledgers.clients, hasRows ? this::mark : null).within(properties.getTimeout());
            for (int number = 1; number <= clusters.size(); number++) {
                wallets.add(open(number, properties, coordinator, dataSource, counters));
            }
        } catch (final IOException | RuntimeException e) {
            close();
            throw e;
        }
        outboxes.forEach(Outbox::start);
    }

    int number(final Wallet wallet) {
        return Clusters.route(wallet.owner(), clusters.size());
    }

    SuanpanClient client(final int number) {
        return ledgers.clients.get(number - 1);
    }

    LedgerWallets wallets(final int number) {
        return wallets.get(number - 1);
    }

    /** Lets the outbox of a wallet's cluster copy its balance into the application's table. */
    void mark(final Wallet wallet) {
        if (!outboxes.isEmpty()) {
            outboxes.get(number(wallet) - 1).rows.mark(wallet);
        }
    }

    /** Checks the wallet tables, which all clusters share. */
    void requireImported() {
        if (!outboxes.isEmpty()) {
            outboxes.get(0).rows.requireImported(wallet -> outboxes.get(number(wallet) - 1).rows.accounts);
        }
    }

    @Override
    public void close() {
        outboxes.forEach(Outbox::close);
        ledgers.clients.forEach(SuanpanClient::close);
    }

    private void mark(final Transfer leg, final int number) {
        if (outboxes.size() < number) {
            throw new IllegalStateException("the application is still starting; the coordinator will repeat the confirm");
        }
        outboxes.get(number - 1).rows.mark(leg);
    }

    /** No table or resource has the name that it has with one cluster: those belong to other books. */
    private LedgerWallets open(final int number, final SuanpanProperties properties, final Coordinator coordinator,
        final DataSource dataSource, final Counters counters) {
        final Outbox outbox = dataSource == null ? null
            : new Outbox(client(number), dataSource, properties, ledgers.counters.get(number - 1), System::currentTimeMillis, "_" + number);
        if (outbox != null) {
            outboxes.add(outbox);
        }
        final Consumer<Movement> onMoved = outbox == null ? movement -> {} : outbox.rows::mark;
        final LedgerWallets part = new LedgerWallets(client(number), outbox, counters,
            WalletBranches.serve(client(number), coordinator, WalletBranches.RESOURCE + "-" + number, properties.getTimeout(),
                counters, onMoved));
        part.isPlaceChecked = true;
        return part;
    }
}
