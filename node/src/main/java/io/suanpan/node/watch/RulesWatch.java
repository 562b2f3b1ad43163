package io.suanpan.node.watch;

import io.suanpan.engine.command.RulesVersion;
import io.suanpan.node.rules.RulesResource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs when newer rules wait, and when the version changes. Owned by the thread of a server's loop. */
final class RulesWatch {
    private static final Logger LOG = LoggerFactory.getLogger(RulesWatch.class);

    private RulesVersion told = RulesVersion.NEWEST;

    /** Looks at the rules that the ledger follows now. */
    void look(final RulesVersion rules) {
        if (rules != told) {
            told = rules;
            LOG.info("The ledger follows the rules of {}", RulesResource.describe(rules));
        }
    }
}
