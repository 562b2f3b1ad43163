package io.suanpan.engine.command;

import io.suanpan.engine.command.Names.Subject;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Names of all ledgers and codes at one moment, for readers on any thread. Immutable. */
public final class CodeNames {
    /** Most names of ledgers and codes together. */
    public static final int MOST = 8_190;
    /** No ledger and no code has a name. */
    public static final CodeNames NONE = new CodeNames(List.of());

    private final Map<Subject, SortedMap<Long, String>> names = new EnumMap<>(Subject.class);

    /** Collects names. */
    public CodeNames(final List<Names> all) {
        all.forEach(one -> names.computeIfAbsent(one.subject(), subject -> new TreeMap<>()).put(one.number(), one.name()));
    }

    /** Name of a ledger or code; null = it has none. */
    public String of(final Subject subject, final long number) {
        return names.containsKey(subject) ? names.get(subject).get(number) : null;
    }

    /** Names of one kind, by their numbers. */
    public SortedMap<Long, String> all(final Subject subject) {
        return Collections.unmodifiableSortedMap(names.getOrDefault(subject, Collections.emptySortedMap()));
    }
}
