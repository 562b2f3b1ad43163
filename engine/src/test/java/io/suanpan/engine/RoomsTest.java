package io.suanpan.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** States what each package of the engine may see. A package that is not listed fails too. */
class RoomsTest {
    private static final String ROOT = "io.suanpan.engine.";
    /** Each room sees those behind its colon, and all that these see. */
    private static final String ROOMS = """
        api:
        sbe:
        background: api
        file: api
        settings: api
        wire: api sbe
        command: wire
        keys: command
        acts: command
        ids: command
        sums: command
        metrics: command
        check: keys
        state: command
        log: state
        ledger.books: log keys acts sums
        ledger.recall: ledger.books ids
        ledger.cache: ledger.recall
        ledger.rules: ledger.cache
        ledger.orders: ledger.rules
        ledger.answers: ledger.orders
        ledger: ledger.answers settings
        past: ledger background
        ring: past
        host: ring check metrics
        stages: host
        """;

    @Test
    void shouldSeeOnlyTheRoomsBeforeIt() {
        final Map<String, Set<String>> sees = new HashMap<>();
        ROOMS.lines().map(line -> List.of(line.split("[: ]+"))).forEach(names -> {
            final Set<String> all = new HashSet<>(names);
            names.stream().skip(1).map(sees::get).forEach(all::addAll);
            sees.put(names.get(0), all);
        });

        final List<String> breaches = new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.suanpan.engine").stream().flatMap(type -> type.getDirectDependenciesFromSelf().stream())
            .filter(use -> room(use.getOriginClass()) != null && room(use.getTargetClass()) != null)
            .filter(use -> !sees.getOrDefault(room(use.getOriginClass()), Set.of()).contains(room(use.getTargetClass())))
            .map(use -> use.getOriginClass().getName() + " uses " + use.getTargetClass().getName()).distinct().toList();

        assertEquals(List.of(), breaches);
    }

    private static String room(final JavaClass type) {
        return type.getPackageName().startsWith(ROOT) ? type.getPackageName().substring(ROOT.length()) : null;
    }
}
