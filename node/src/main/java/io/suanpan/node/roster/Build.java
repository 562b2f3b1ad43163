package io.suanpan.node.roster;

import java.util.Map;

/**
 * Part of a {@link Standing} that says whether a member can follow a switch of the rules.
 *
 * @param rules    newest version of the rules that its build supports; 0 = its build does not tell, so it is older
 * @param obstacle older build that it has met itself; empty = none
 * @param settings parameters of its ledger; empty = unknown
 */
record Build(int rules, String obstacle, Map<String, String> settings) {
    static final Build UNKNOWN = new Build(0, "", Map.of());
}
