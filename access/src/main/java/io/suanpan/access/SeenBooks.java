package io.suanpan.access;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.host.BooksMark;
import io.suanpan.engine.host.BooksVerdict;
import io.suanpan.engine.host.OwnCommand;
import java.util.concurrent.CompletableFuture;

/** Comparison of a node's books with the newest state that a client has seen. Thread-safe; never waits. */
public final class SeenBooks {
    private static final Command ANY_READ = Command.of(Operation.LOOKUP_ACCOUNT).id(1).build();

    private SeenBooks() {}

    /** Compares with the node's own state alone. A member or standby that lags gives {@link BooksVerdict#BEHIND}. */
    public static BooksVerdict compareLocally(final Node node, final BooksMark seen) {
        return node.host().booksCheck().check(seen, node.isStandalone() ? 0 : Long.MAX_VALUE);
    }

    /**
     * Compares before commands. A member that lags asks its leader how far the cluster has come.
     *
     * @return completes on any thread; with {@link BooksVerdict#BEHIND} if the leader does not answer
     */
    public static CompletableFuture<BooksVerdict> compare(final Node node, final BooksMark seen) {
        final BooksVerdict own = compareLocally(node, seen);
        if (own != BooksVerdict.BEHIND || !node.takesCommands() || seen.sequence() <= node.answeredSequence()) {
            return CompletableFuture.completedFuture(unlessBehind(own));
        }
        final CompletableFuture<Result> newest = OwnCommand.send(node.host().source(), ANY_READ);
        return newest == null ? CompletableFuture.completedFuture(own) : newest
            .handle((read, failure) -> read == null ? own : unlessBehind(node.host().booksCheck().check(seen, read.sequence() - 1)));
    }

    private static BooksVerdict unlessBehind(final BooksVerdict verdict) {
        return verdict == BooksVerdict.BEHIND ? BooksVerdict.SAME : verdict;
    }
}
