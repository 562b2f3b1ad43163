package io.suanpan.node.serve;

import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.http.HttpAnswer;
import io.suanpan.http.HttpResource;
import io.suanpan.replication.driver.LogCopy;
import java.util.List;
import java.util.function.Supplier;

/**
 * Resource {@code /v1/rules}: the versions of the rules that the ledger follows, and that the builds support.
 *
 * @param copies finds the standbys and backups that receive the log from this node
 */
record RulesResource(SuanpanStatus status, Supplier<List<LogCopy>> copies) implements HttpResource {
    static final String PATH = "/v1/rules";

    @Override
    public HttpAnswer look() {
        return HttpAnswer.of(200, json -> {
            json.name("rules").plain(status.ledger().rules().number()).name("oldest_rules").plain(RulesVersion.OLDEST.number())
                .name("newest_rules").plain(RulesVersion.NEWEST.number()).name("copies").startArray();
            for (final LogCopy copy : copies.get()) {
                json.startObject().name("address").escaped(copy.address()).name("newest_rules").plain(copy.newestRules()).endObject();
            }
            json.endArray();
        });
    }
}
