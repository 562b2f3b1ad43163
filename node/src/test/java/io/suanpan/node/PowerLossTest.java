package io.suanpan.node;

import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Power failures of nodes that take orders. Every node must start again without help, with each answered order exactly once. */
@Tag(Campaign.LONG)
class PowerLossTest extends PowerCuts {
    /** The seed chooses the moments. 0 members = a standalone node. */
    @ParameterizedTest
    @CsvSource({"0, 2", "3, 1"})
    void shouldKeepTheOrders(final int members, final int cuts) throws IOException {
        if (members == 0) {
            add("", "serve");
        } else {
            addMembers(members);
        }
        begin();
        for (int cut = 0; cut < Campaign.size(1, cuts); cut++) {
            failAt(moments().get(random.nextInt(moments().size())), nodes);
        }
        requireNoLoss();
    }
}
