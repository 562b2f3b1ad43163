package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.events.BookEvent;
import io.suanpan.backoffice.events.EventReplay;
import io.suanpan.backoffice.events.PaymentEvent;
import io.suanpan.backoffice.events.RepeatEvent;
import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.past.PastStates;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.command.OrderTerms;
import io.suanpan.journal.JournalReader;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Numbers of a channel that the calls of one book date and of the next have. It replays the journal when it is first asked. */
public final class JournalNumbers implements ChannelNumbers {
    private final PastStates states;
    private final long channel;
    private final int bookDate;
    /** Null = the journal is not read yet. */
    private Map<String, Owner> owners;

    /** The step is null unless it gives money back. */
    private record Owner(OrderName order, String step) {}

    /** Takes the account of the channel, and the book date as an epoch day. */
    public JournalNumbers(final PastStates states, final long channel, final int bookDate) {
        this.states = states;
        this.channel = channel;
        this.bookDate = bookDate;
    }

    @Override
    public synchronized Map<String, OrderName> orders(final Set<String> numbers) {
        if (owners == null) {
            owners = new HashMap<>();
            read();
        }
        return numbers.stream().filter(owners::containsKey).collect(Collectors.toMap(number -> number, number -> owners.get(number).order));
    }

    @Override
    public synchronized String step(final OrderName order, final String number) {
        return owners.get(number).step;
    }

    /** The export has reported any damage in the date. A number that this misses leaves a break. */
    private void read() {
        final EventReplay replay = EventReplay.open(states, null, state -> state.bookDate() < bookDate);
        if (replay == null) {
            throw new BadInputException("the journal begins at sequence " + states.firstSequence() + ". Add the earlier files with --archive");
        }
        try (JournalReader reader = JournalReader.open(states.files(), replay.ledger().sequence() + 1, Long.MAX_VALUE)) {
            while (replay.ledger().bookDate() <= bookDate + 1 && reader.next()) {
                replay.apply(reader.entry()).stream().filter(event -> event.bookDate() >= bookDate).forEach(this::add);
            }
        }
    }

    private void add(final BookEvent event) {
        if (event instanceof RepeatEvent repeat) {
            add(repeat.call().operation(), repeat.call().order());
        } else if (event instanceof PaymentEvent payment && payment.isCall()) {
            add(payment.operation(), payment.first().posting().order().terms());
        }
    }

    private void add(final Operation call, final OrderTerms terms) {
        if (terms.channel().channel() == channel) {
            owners.put(terms.channel().number(),
                new Owner(terms.name(), Operations.takesBack(call) ? terms.stepNumber() : null));
        }
    }
}
