package io.suanpan.spring;

import io.suanpan.client.SuanpanClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.springframework.dao.QueryTimeoutException;

/**
 * Posts movements with the results that their order gives, but several at a time. A movement waits only if it takes money from an account
 * that an unfinished one fills, or shares a number with it. Thread-safe.
 */
final class Booker {
    private static final int MAX_AT_ONCE = 16;
    /** Its threads end when they are idle. */
    private static final Executor THREADS = Executors.newCachedThreadPool(task -> {
        final Thread thread = new Thread(task, "suanpan-booker");
        thread.setDaemon(true);
        return thread;
    });

    private final Accounts accounts;
    private final WalletPostings postings;
    private final long patienceNs;

    /** Creates a booker that gives up if one list takes longer than its patience. */
    Booker(final SuanpanClient client, final long patienceNs) {
        accounts = new Accounts(client);
        postings = new WalletPostings(client);
        this.patienceNs = patienceNs;
    }

    /** Returns the decline of each movement; null = it is booked. Throws if an outcome is unknown. */
    List<String> post(final List<Movement> movements) {
        final long startNs = System.nanoTime();
        final List<String> problems = new ArrayList<>();
        final Set<Wallet> opened = ConcurrentHashMap.newKeySet();
        while (problems.size() < movements.size()) {
            if (System.nanoTime() - startNs > patienceNs) {
                throw new QueryTimeoutException("the ledger books too slowly for a short pause");
            }
            final List<CompletableFuture<String>> wave = new ArrayList<>();
            for (final Movement movement : independent(movements.subList(problems.size(), movements.size()))) {
                wave.add(CompletableFuture.supplyAsync(() -> post(movement, opened), THREADS));
            }
            try {
                CompletableFuture.allOf(wave.toArray(new CompletableFuture<?>[0])).join();
            } catch (final CompletionException e) {
                throw e.getCause() instanceof RuntimeException ? (RuntimeException) e.getCause() : e;
            }
            wave.forEach(result -> problems.add(result.join()));
        }
        return problems;
    }

    /** Longest start of a list whose movements may run in any order; at least one. */
    private static List<Movement> independent(final List<Movement> movements) {
        final Set<Object> provided = new HashSet<>();
        int count = 0;
        for (; count < Math.min(MAX_AT_ONCE, movements.size()); count++) {
            final Movement movement = movements.get(count);
            if (provided.contains(movement.number) || provided.contains(movement.paymentNumber)
                || movement.shares.stream().anyMatch(share -> takes(movement, share, provided))) {
                break;
            }
            Collections.addAll(provided, movement.number, movement.paymentNumber);
            movement.shares.forEach(share -> provided.add(movement.to(share)));
        }
        return movements.subList(0, count);
    }

    /** The outside account never lacks money. */
    private static boolean takes(final Movement movement, final Share share, final Set<Object> provided) {
        return provided.contains(movement.from(share)) && movement.from(share) != movement.wallet.outside().accountId();
    }

    private String post(final Movement movement, final Set<Wallet> opened) {
        try {
            for (final Wallet wallet : Funds.changes(movement).keySet()) {
                if (!opened.contains(wallet)) {
                    accounts.open(wallet);
                    opened.add(wallet);
                }
            }
            postings.post(movement);
            return null;
        } catch (final WalletDeclinedException | NumberReusedException | IllegalStateException | IllegalArgumentException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
