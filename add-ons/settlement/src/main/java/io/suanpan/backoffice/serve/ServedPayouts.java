package io.suanpan.backoffice.serve;

import io.suanpan.engine.Node;
import io.suanpan.http.PayoutSource;
import io.suanpan.node.nights.PayoutService;

/** Service by which a node finds {@link NodePayouts}. */
public final class ServedPayouts implements PayoutService {
    @Override
    public PayoutSource of(final Node node) {
        return new NodePayouts(node, null);
    }
}
