package io.suanpan.node;

import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Payment;
import io.suanpan.client.SuanpanClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Pays orders with the Java client on its class path, as the scripts in {@code payers} do with theirs. */
public final class JavaPayer {
    private static final long PAUSE_MS = 20;

    private JavaPayer() {}

    /** Arguments: the file that ends the payments, the receiving account, and the nodes. Prints the number of paid orders. */
    public static void main(final String[] arguments) throws InterruptedException {
        final long shop = Long.parseLong(arguments[1]);
        try (SuanpanClient client = SuanpanClient.connect(Arrays.copyOfRange(arguments, 2, arguments.length))) {
            int paid = 0;
            while (!Files.exists(Path.of(arguments[0]))) {
                pay(client, shop, paid++);
                Thread.sleep(PAUSE_MS);
            }
            for (int order = 0; order < paid; order += 10) {
                pay(client, shop, order);
            }
            System.out.println(paid);
        }
    }

    private static void pay(final SuanpanClient client, final long shop, final int order) {
        while (true) {
            final Outcome outcome = client.execute(Payment.of(
                Command.transfer().debitAccountId(1).creditAccountId(shop).amount(100).ledger(156).code(1),
                Command.transfer().debitAccountId(shop).creditAccountId(2).amount(1).ledger(156).code(2)).reference("JAVA-" + order));
            if (outcome.status() == Outcome.Status.SUCCEEDED) {
                return;
            }
            if (outcome.status() == Outcome.Status.DECLINED) {
                throw new AssertionError(outcome);
            }
        }
    }
}
