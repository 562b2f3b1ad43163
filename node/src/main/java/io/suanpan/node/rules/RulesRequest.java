package io.suanpan.node.rules;

import io.suanpan.engine.command.RulesVersion;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Request to raise the version of the rules.
 *
 * @param rules number of the version; this build may not support it
 * @param step  what the node is asked to do
 * @param settings parameters of the leader's ledger, which a check compares; empty = none
 */
public record RulesRequest(int rules, Step step, Map<String, String> settings) {
    private static final String SETTING = "ledger.";

    /** Creates a request without settings. */
    public RulesRequest(final int rules, final Step step) {
        this(rules, step, Map.of());
    }

    /** Part of an upgrade. */
    public enum Step {
        /** The whole upgrade; a follower passes it on to the leader. */
        WHOLE(""),
        /** Nothing is done: the node only says whether it can follow the rules. */
        CHECK("&check=true"),
        /** A follower has passed it on, so it is not passed on again. */
        FORWARDED("&forwarded=true");

        private final String query;

        Step(final String query) {
            this.query = query;
        }
    }

    /**
     * Reads the query of a URL, for example {@code rules=3&check=true}. It refuses what it does not know: an upgrade cannot be undone,
     * so a misspelt check must not start one.
     *
     * @param query after the question mark; null = there is none
     * @throws IllegalArgumentException if it is malformed; names the parameter and the rule
     */
    static RulesRequest of(final String query) {
        int rules = RulesVersion.NEWEST.number();
        Step step = Step.WHOLE;
        final Map<String, String> settings = new TreeMap<>();
        for (final String parameter : query == null || query.isEmpty() ? new String[0] : query.split("&")) {
            if (parameter.matches("rules=[1-9][0-9]{0,8}")) {
                rules = Integer.parseInt(parameter.substring(parameter.indexOf('=') + 1));
            } else if (parameter.equals("check=true")) {
                step = Step.CHECK;
            } else if (parameter.equals("forwarded=true")) {
                step = step == Step.CHECK ? step : Step.FORWARDED;
            } else if (parameter.matches("ledger\\.\\w+=[\\w.-]*")) {
                settings.put(parameter.substring(SETTING.length(), parameter.indexOf('=')),
                    parameter.substring(parameter.indexOf('=') + 1));
                step = Step.CHECK;
            } else if (!parameter.equals("check=false")) {
                throw new IllegalArgumentException(parameter + ": must be rules=NUMBER, check=true or check=false");
            }
        }
        return new RulesRequest(rules, step, settings);
    }

    /** Path and query with which another node is asked. */
    public String path() {
        return RulesResource.PATH + "?rules=" + rules + step.query
            + settings.entrySet().stream().map(one -> '&' + SETTING + one.getKey() + '=' + one.getValue()).collect(Collectors.joining());
    }
}
