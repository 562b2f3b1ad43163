package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.PayoutView;
import io.suanpan.client.Account;
import io.suanpan.client.Statement;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.OrderName;
import io.suanpan.text.JsonBytes;
import java.util.List;
import java.util.UUID;

/**
 * Books behind a client, as the route of payouts reads them.
 *
 * @param onlyRecord the one record that they have not forgotten; null = they have all
 */
public record PayoutBooks(Books books, UUID onlyRecord) implements PayoutView.Source {
    public String show(final PayoutNumber number) {
        final JsonBytes json = new JsonBytes(1_024).startObject();
        new PayoutView(this, json).write(number);
        return json.toString();
    }

    @Override
    public List<Transfer> records(final List<UUID> ids) {
        return books.records(ids.stream().map(id -> onlyRecord == null || id.equals(onlyRecord) ? id : new UUID(7, 7)).toList());
    }

    @Override
    public List<Transfer> credits(final long account, final long toNs, final int most) {
        return onlyRecord != null ? List.of()
            : List.copyOf(books.read(Statement.of(account).creditsOnly().newestFirst().toNs(toNs).limit(most)).rows());
    }

    @Override
    public PayoutView.Money money(final long account) {
        final Account found = books.accounts(account).getFirst();
        return new PayoutView.Money(found.ledger(), Books.free(found), found.unconfirmed());
    }

    @Override
    public List<Integer> ledgers() {
        return List.of(156);
    }

    @Override
    public OrderName order(final UUID id) {
        return null;
    }
}
