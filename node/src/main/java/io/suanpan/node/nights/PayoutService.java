package io.suanpan.node.nights;

import io.suanpan.engine.Node;
import io.suanpan.http.PayoutSource;

/** Service of the settlement add-on behind {@code /v1/payouts}. Without it, that path answers 404. */
public interface PayoutService {
    /** Creates the reader of a node's payouts. */
    PayoutSource of(Node node);
}
