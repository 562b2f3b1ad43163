package io.suanpan.node.rules;

import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.command.Act;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.http.HttpAnswer;
import io.suanpan.http.HttpResource;
import io.suanpan.http.Incident;
import io.suanpan.replication.driver.LogCopy;
import io.suanpan.text.JsonBytes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resource {@code /v1/rules}: GET shows the version of the rules, and the faults that a newer one mends. POST switches to the
 * newest. With {@code ?check=true} it only says whether this node, and the standbys that it serves, can follow.
 */
public final class RulesResource implements HttpResource {
    /** Path of the resource. */
    public static final String PATH = "/v1/rules";
    /** Beginning of the reason in an answer that cannot say whether the rules were switched. */
    public static final String UNKNOWN = "the outcome is unknown";

    private static final int BYTES = 1_024;
    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;
    private static final int CONFLICT = 409;

    private static final Logger LOG = LoggerFactory.getLogger(RulesResource.class);

    private final SuanpanStatus status;
    private final Supplier<List<LogCopy>> copies;
    private final Upgrade upgrade;

    /** Way in which a node raises the version. */
    @FunctionalInterface
    public interface Upgrade {
        /**
         * Switches the rules, and returns when this node follows them. This node supports them, and has older ones.
         *
         * @throws UpgradeRefusedException if nothing was done
         */
        void upgrade(RulesRequest request);

        /**
         * Checks that the node knows which rules it follows.
         *
         * @throws UpgradeRefusedException if it does not know yet
         */
        default void requireReady() {}
    }

    /**
     * Creates the resource.
     *
     * @param status  of the node
     * @param copies  finds the standbys and backups that receive the log from this node
     * @param upgrade switches the rules
     */
    public RulesResource(final SuanpanStatus status, final Supplier<List<LogCopy>> copies, final Upgrade upgrade) {
        this.status = status;
        this.copies = copies;
        this.upgrade = upgrade;
    }

    /** Message for operators about the rules that a ledger follows, and newer ones that wait. */
    public static String describe(final RulesVersion rules) {
        if (rules == RulesVersion.NEWEST) {
            return "version " + rules.number() + ", the newest of this build";
        }
        return "version " + rules.number() + ". Version " + RulesVersion.NEWEST.number() + " waits for `suanpan upgrade`"
            + (rules.faults().isEmpty() ? "" : ", and mends: " + String.join("; ", rules.faults()));
    }

    /** Message that names the standbys and backups which cannot follow a version; null = all can. */
    public static String obstacle(final List<LogCopy> copies, final int rules) {
        final List<String> older = copies.stream().filter(copy -> copy.newestRules() < rules).map(LogCopy::address).toList();
        return older.isEmpty() ? null : "the standby or backup at " + String.join(" and ", older)
            + " runs an older build: install the new one there, or stop it, and wait half a minute";
    }

    @Override
    public HttpAnswer look() {
        return answer(OK, null, null);
    }

    @Override
    public Act actOf(final String query) {
        try {
            return RulesRequest.of(query).step() == RulesRequest.Step.WHOLE ? Act.UPGRADE : null;
        } catch (final IllegalArgumentException e) {
            return null; // the answer names the fault
        }
    }

    @Override
    public void act(final String query, final Consumer<HttpAnswer> whenDone) {
        final CompletableFuture<Void> told = CompletableFuture.supplyAsync(() -> answer(query)).thenAccept(whenDone);
        LOG.debug("Newer rules requested: {}, done at once: {}", query, told.isDone());
    }

    /** Does what a POST with a query asks for, and returns when it is done. */
    public HttpAnswer answer(final String query) {
        final RulesRequest request;
        try {
            request = RulesRequest.of(query);
        } catch (final IllegalArgumentException e) {
            return answer(BAD_REQUEST, "refused", e.getMessage());
        }
        try {
            return answer(OK, outcome(request), null);
        } catch (final UpgradeRefusedException e) {
            return answer(CONFLICT, "refused", e.getMessage());
        } catch (final RuntimeException e) {
            return answer(CONFLICT, "unknown", UNKNOWN + ": " + Incident.describe(e) + ". It is safe to ask again");
        }
    }

    private String outcome(final RulesRequest request) {
        if (request.rules() > RulesVersion.NEWEST.number()) {
            throw new UpgradeRefusedException("this build supports the rules up to version " + RulesVersion.NEWEST.number() + ", not "
                + request.rules() + ". Install the new build first");
        }
        if (request.step() == RulesRequest.Step.CHECK) {
            final String obstacle = obstacle(copies.get(), request.rules());
            if (obstacle != null) {
                throw new UpgradeRefusedException(obstacle);
            }
            return "possible";
        }
        upgrade.requireReady();
        if (request.rules() <= status.ledger().rules().number()) {
            return "unchanged";
        }
        upgrade.upgrade(request);
        return "upgraded";
    }

    private HttpAnswer answer(final int code, final String outcome, final String reason) {
        final RulesVersion rules = status.ledger().rules();
        final JsonBytes json = new JsonBytes(BYTES).startObject();
        if (outcome != null) {
            json.name("outcome").text(outcome);
        }
        if (reason != null) {
            json.name("reason").escaped(reason);
        }
        json.name("rules").plain(rules.number()).name("oldest_rules").plain(RulesVersion.OLDEST.number())
            .name("newest_rules").plain(RulesVersion.NEWEST.number()).name("known_faults").startArray();
        rules.faults().forEach(json::escaped);
        json.endArray().name("copies").startArray();
        for (final LogCopy copy : copies.get()) {
            json.startObject().name("address").escaped(copy.address()).name("newest_rules").plain(copy.newestRules()).endObject();
        }
        json.endArray().endObject().newLine();
        return HttpAnswer.of(code, json);
    }
}
