package io.suanpan.ports;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.standalone.EmbeddedNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Application of {@link KilledGatewayTest}, which runs until it is killed. Each lane pays orders of 1 to an account of its own, with
 * numbers that count up, so that account's balance is the number of its orders. It prints what it has found and paid.
 */
final class Gateway {
    static final int LANES = 7;

    private static final int PAYER = 100;
    private static final int REPEATED = 200;
    private static final int ORDERS_A_CHECK = 50;
    private static final Duration PATIENT = Duration.ofMinutes(5);

    private final EmbeddedNode node;
    private final SuanpanClient client;
    private final SuanpanClient remote;
    private final HttpClient browser = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int http;

    private Gateway(final Path data, final int http, final String settings) {
        this.http = http;
        node = EmbeddedNode.open(data, """
            ledger { accounts = 16, transfers = 200000, holds = 16 }
            history.filter-bytes = 16 MiB, snapshot.free-bytes = 0
            journal { block-bytes = 4 MiB, ring-bytes = 5 MiB, roll-bytes = 1 MiB, touch-bytes = 256 KiB }
            node { threading-mode = shared, warn-free-bytes = 0, reserve-free-bytes = 0 }
            """ + settings + ", http.port = " + http + ", tcp.port = " + (http + 1));
        client = node.client().within(PATIENT);
        remote = SuanpanClient.connect("127.0.0.1:" + (http + 1)).within(PATIENT);
    }

    /** Arguments: data directory, HTTP port, more settings. Any fault ends the process with 1. */
    public static void main(final String[] arguments) throws Exception {
        Thread.setDefaultUncaughtExceptionHandler((thread, fault) -> {
            fault.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        new Gateway(Path.of(arguments[0]), Integer.parseInt(arguments[1]), arguments[2]).run();
    }

    private void run() {
        client.execute(Command.openAccount(PAYER).ledger(156).code(1));
        final List<Thread> interrupted = new ArrayList<>();
        for (int lane = 1; lane <= LANES; lane++) {
            final int own = lane;
            client.execute(Command.openAccount(lane).ledger(156).code(1));
            final long found = client.execute(Account.read(lane)).creditsPosted();
            System.out.println("found " + lane + " " + found);
            final Thread thread = (lane == 3 || lane == 4 ? Thread.ofVirtual() : Thread.ofPlatform()).start(() -> payForEver(own, found));
            if (lane <= 4) {
                interrupted.add(thread);
            }
        }
        for (long round = 0; node.engine().status().isRunning(); round++) {
            interrupted.forEach(Thread::interrupt);
            LockSupport.parkNanos(200_000);
            if (round % 2_000 == 0) {
                final var unused = node.snapshot();
            }
        }
        throw new IllegalStateException("the node has stopped", node.engine().status().fault());
    }

    private void payForEver(final int lane, final long found) {
        for (long number = Math.max(1, found - REPEATED);; number++) {
            if (!pay(lane, lane + "-" + number)) {
                throw new IllegalStateException("lane " + lane + " could not pay order " + number);
            }
            if (number % ORDERS_A_CHECK == 0) {
                final long balance = client.execute(Account.read(lane)).creditsPosted();
                if (balance != Math.max(number, found)) {
                    throw new IllegalStateException("lane " + lane + " has " + balance + " after order " + number);
                }
                System.out.println("paid " + lane + " " + number);
                Thread.interrupted();
                LockSupport.parkNanos(lane * 1_000_000L); // the ring must often be idle, so that callers run it
            }
        }
    }

    private boolean pay(final int lane, final String number) {
        final OrderCommand order = OrderCommand.pay(number, PAYER, lane, 1);
        return switch (lane) {
            case 1, 3 -> List.of(ResultCode.OK, ResultCode.EXISTS)
                .contains(node.engine().execute(OrderCall.pay(number, PAYER, lane, 1).build()).code());
            case 2, 4 -> client.execute(order).status() == Outcome.Status.SUCCEEDED;
            case 5 -> client.submit(order).join().status() == Outcome.Status.SUCCEEDED;
            case 6 -> remote.execute(order).status() == Outcome.Status.SUCCEEDED;
            default -> post("{\"op\":\"pay_order\",\"number\":\"" + number + "\",\"payer\":" + PAYER + ",\"payee\":" + lane
                + ",\"amount\":1}").matches("(?s).*\"result\":\"(ok|exists)\".*");
        };
    }

    private String post(final String command) {
        try {
            return browser.send(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + http + "/v1/commands"))
                .header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(command)).build(),
                HttpResponse.BodyHandlers.ofString()).body();
        } catch (final IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
