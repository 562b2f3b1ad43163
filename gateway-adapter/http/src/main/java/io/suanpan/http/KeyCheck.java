package io.suanpan.http;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.suanpan.access.AccessKey;
import io.suanpan.access.ActJournal;
import io.suanpan.access.Keys;
import io.suanpan.access.Refusal;
import io.suanpan.access.Role;
import io.suanpan.engine.Node;
import io.suanpan.engine.acts.Act;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.text.RecordTexts;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Check of the key in the header {@code Authorization}, or of the client's certificate. {@code docs/operate/security.md} has the
 * table of paths and roles.
 */
final class KeyCheck {
    private static final Logger LOG = LoggerFactory.getLogger(KeyCheck.class);
    private static final String SCHEME = "Bearer ";
    /** Paths with rows of all accounts. */
    private static final Set<String> LISTS = Set.of("/v1/accounts", "/v1/holds", "/v1/events", Summaries.LEDGERS, Summaries.HOT_ACCOUNTS,
        SearchPath.ATTEMPTS, SearchPath.OWNERS);
    private static final String SNAPSHOTS = "/v1/snapshots";
    private static final String HISTORY = "/v1/cluster/history";
    private static final String BOOKS = "/v1/cluster/books";

    /** Paths that keep a key within its bounds, or that show no account, payment or count. Other paths refuse a key with bounds. */
    private static final Set<String> FOR_BOUNDS = Set.of(Router.COMMANDS, ListPath.ACCOUNTS, ListPath.HOLDS, Summaries.LEDGERS,
        Summaries.LIMITS, NamePath.PATH, "/metrics", "/v1/key", "/v1/rules", "/v1/stop-notice", "/v1/nights", SearchPath.ATTEMPTS,
        SearchPath.OWNERS);

    private final Keys keys;
    private final Node node;
    private final ActJournal acts;

    KeyCheck(final Keys keys, final Node node, final ActJournal acts) {
        this.node = node;
        this.keys = keys;
        this.acts = acts;
    }

    /** Whether a key may read the counts of the whole node. */
    boolean showsCounts(final AccessKey key) {
        return key.bounds().isNone();
    }

    /** Finds the key of a request. Returns why it may not use a path; null = it may. */
    Problem refusal(final Exchange exchange, final String path) {
        if (Router.OPEN.contains(path)) {
            return null;
        }
        final String header = exchange.headers().get(HttpHeaderNames.AUTHORIZATION);
        final boolean hasKey = header != null && header.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
        final AccessKey key = hasKey ? keys.find(header.substring(SCHEME.length()).strip())
            : keys.find(exchange.connection().certificate());
        key.onRequest();
        exchange.key(key);
        final Role role = path.equals(Router.COMMANDS) && !Commands.isResent(exchange) ? Role.READ : role(path, exchange.method());
        final Problem refusal = explain(key, key.bounds().isNone() || FOR_BOUNDS.contains(path) || ReadPath.of(path) != null
            || PayoutPath.has(path) ? keys.check(key, role.operations(), node.host().rules())
                : keys.checkUnconfined(key, role.operations()),
            role.operations());
        if (refusal == null && (role.operations() & Role.ACTS) != 0 && key.number() > 0) {
            LOG.info("Key {} ({}) asks for {} {}", key.number(), key.name(), exchange.method(), exchange.target());
        }
        return refusal;
    }

    /** Role for a path. Commands and reads of the ledger are checked again when they are known. */
    private static Role role(final String path, final String method) {
        if (!method.equals("GET") && !method.equals("HEAD")) {
            return path.equals(SNAPSHOTS) ? Role.SCHEDULE : Role.OPERATE;
        }
        return LISTS.contains(path) || path.startsWith(HISTORY) || path.startsWith(BOOKS) ? Role.AUDIT : Role.READ;
    }

    /** Returns why a key may not send a batch; null = it may. */
    Problem refusal(final AccessKey key, final CommandBatch batch) {
        final int operations = batch.operations();
        return explain(key, keys.check(key, operations, batch, node.host().rules()), operations);
    }

    /**
     * Journals who asks for an act, and waits for that. If the journal cannot be reached, only the log has the act: operators
     * must be able to act on a cluster without a leader.
     */
    void journal(final Act act, final AccessKey key) {
        if (act != null && key.number() > 0) {
            final CompletableFuture<Boolean> isJournaled = new CompletableFuture<>();
            acts.add(act, key, isJournaled::complete);
            if (!isJournaled.join()) {
                LOG.warn("The journal may not have the last request of key {} ({})", key.number(), key.name());
            }
        }
    }

    /** Texts for the records of an answer. */
    RecordTexts texts() {
        return RecordTexts.of(node).withKeys(keys::name);
    }

    private Problem explain(final AccessKey key, final Refusal refusal, final int operations) {
        if (refusal == Refusal.NOT_READY) {
            return Problem.replaying();
        }
        return refusal == null ? null : Problem.locked(refusal, key.explain(refusal, operations));
    }
}
