package io.suanpan.backoffice;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.text.CommandWriter;
import io.suanpan.text.JsonBytes;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The stream that all readers are tested with has every call on an order, with every member. */
class ShoppersTest {
    @Test
    void shouldSucceedWithEachMemberOfEachCall() {
        final Set<String> missing = new TreeSet<>();
        Stream.of(Operation.values()).filter(call -> call.layout() == Operation.Layout.ORDER && !call.isRead())
            .forEach(call -> Fields.of(call).list().stream().filter(field -> field != Field.DRY_RUN)
                .forEach(field -> missing.add(call.text() + ' ' + field.text())));

        try (Suanpan engine = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(10).transfers(1_000).holds(10)))) {
            engine.execute(OrderStream.opening());
            engine.execute(Shoppers.rule());
            final List<Command> tour = new Shoppers(0, 0).tour();
            engine.execute(tour).forEach(result -> assertEquals(ResultCode.OK, result.code(), result::toString));
            for (final Command call : tour) {
                final JsonBytes json = new JsonBytes(256);
                CommandWriter.write(OrderStream.frames(List.of(call)), 0, json);
                FlatJson.of(json.toString()).keySet()
                    .forEach(path -> missing.remove(call.operation().text() + ' ' + path.split("[.]", 2)[0]));
            }
        }
        assertEquals(Set.of(), missing, "add these to Shoppers.tour");
    }
}
