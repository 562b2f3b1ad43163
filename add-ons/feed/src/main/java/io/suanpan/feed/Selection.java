package io.suanpan.feed;

import io.suanpan.backoffice.events.BookEvent;
import io.suanpan.backoffice.events.DeclineEvent;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.node.cli.VerbException;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Events that a feed sends.
 *
 * @param only kinds of the orders' events; empty = every change of the books
 */
record Selection(Set<OrderEvent.Kind> only, boolean hasDeclines) {
    /** Reads the names of kinds. */
    static Selection of(final List<String> only, final boolean hasDeclines) {
        final Map<String, OrderEvent.Kind> kinds = new LinkedHashMap<>();
        EnumSet.complementOf(EnumSet.of(OrderEvent.Kind.DISPUTE_FEE)).forEach(kind -> kinds.put(kind.text(), kind));
        if (!kinds.keySet().containsAll(only)) {
            throw VerbException.badInput("--only: must be some of " + String.join(",", kinds.keySet()));
        }
        return new Selection(only.stream().map(kinds::get).collect(Collectors.toUnmodifiableSet()), hasDeclines);
    }

    boolean has(final BookEvent event) {
        return event instanceof DeclineEvent ? hasDeclines : isWhole() || (event.orderEvent() != null && only.contains(event.orderEvent()));
    }

    boolean isWhole() {
        return only.isEmpty();
    }
}
