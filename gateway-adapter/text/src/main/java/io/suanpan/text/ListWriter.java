package io.suanpan.text;

import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Names.Subject;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderTerms;
import io.suanpan.engine.command.PayeeRecord;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ring.OperatorLists.MovedAccount;
import java.util.List;

/** Writes lists for operators, as a member of an object. Stateless. */
public final class ListWriter {
    private ListWriter() {}

    /**
     * Writes open holds, each as in a statement, but without balances.
     *
     * @param holds      results of {@code lookup_transfer}
     * @param texts      references and names that the records show
     * @param out        writer within an object
     */
    public static void writeHolds(final ResultBatch holds, final RecordTexts texts, final JsonBytes out) {
        out.name("holds").startArray();
        for (int i = 0; i < holds.count(); i++) {
            out.startObject();
            PageWriter.writeTransfer(holds.transfer(i), texts, out);
            out.endObject();
        }
        out.endArray();
    }

    /**
     * Writes accounts with their balances, and the time of the last posting if it is known.
     *
     * @param accounts the accounts
     * @param texts    names that they show
     * @param out      writer within an object
     */
    public static void writeAccounts(final List<MovedAccount> accounts, final RecordTexts texts, final JsonBytes out) {
        out.name("accounts").startArray();
        for (final MovedAccount account : accounts) {
            final Balances balances = account.balances();
            out.startObject().name("id").unsigned(balances.accountId());
            texts.writeTerms(Integer.toUnsignedLong(account.ledger()), Subject.ACCOUNT_CODE, account.code(), out);
            RecordFormatter.writeBalances(
                balances.debitsPending(), balances.debitsPosted(), balances.creditsPending(), balances.creditsPosted(), out);
            if (balances.unconfirmed() != 0) {
                RecordFormatter.writeUnconfirmed(balances.unconfirmed(), out);
            }
            RecordFormatter.writeAvailable(account.available(), out);
            out.name("version").unsigned(balances.version());
            if (account.movedAt() != 0) {
                out.name("moved_at").plain(account.movedAt());
            }
            out.endObject();
        }
        out.endArray();
    }

    /** Writes the payees of an order, each with its figures. */
    public static void writePayees(final List<PayeeRecord> payees, final JsonBytes out) {
        OrderWriter.writePayees(payees, out);
    }

    /** Writes an order of a list as an object, as {@code lookup_order} answers it. */
    public static void writeOrder(final OrderTerms key, final Result lookup, final JsonBytes out) {
        out.startObject().name("op").text(Operation.LOOKUP_ORDER.text()).literal(OrderWriter.key(key));
        OrderWriter.writeResult(lookup, out);
        out.endObject();
    }
}
