package io.suanpan.http;

import io.suanpan.text.TextFault;
import java.util.List;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Fields;

/**
 * Parameters of a request, all of which its path knows.
 *
 * @param fields the parameters
 */
record Query(Fields fields) {
    /** Reads the parameters, and refuses all that have none of these names. */
    static Query of(final Exchange exchange, final String... names) throws TextFault {
        final Fields fields = Request.extractQueryParameters(exchange.request());
        for (final String name : fields.getNames()) {
            if (!List.of(names).contains(name)) {
                throw new TextFault(-1, name, ReadPath.NO_PARAMETER);
            }
        }
        return new Query(fields);
    }

    /** Required number from 1. */
    long id(final String name) throws TextFault {
        if (fields.get(name) == null) {
            throw new TextFault(-1, name, "is missing");
        }
        return ReadPath.number(fields.get(name), 1, Long.MAX_VALUE);
    }

    /** Number from 0, which is the default. */
    long number(final String name) throws TextFault {
        return fields.get(name) == null ? 0 : ReadPath.number(fields.get(name), 0, Long.MAX_VALUE);
    }

    /** One of some words; the first is the default. */
    String choice(final String name, final String... words) throws TextFault {
        final String word = fields.get(name) == null ? words[0] : ReadPath.single(fields.get(name));
        if (!List.of(words).contains(word)) {
            throw new TextFault(-1, name, "must be " + String.join(" or ", words));
        }
        return word;
    }
}
