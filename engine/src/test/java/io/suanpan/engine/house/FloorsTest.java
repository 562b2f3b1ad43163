package io.suanpan.engine.house;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.process.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Compares the poms with the picture of the floors on the architecture page: no module or test depends on a higher floor. */
class FloorsTest {
    private static final Pattern FLOOR = Pattern.compile("(?m)^    (\\d)  .*│(.*)$");
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
    private static final Pattern OWN_NAME = Pattern.compile("(?m)^    <artifactId>(.*)</artifactId>");
    private static final Pattern DEPENDENCY = Pattern.compile("<dependency>\\s*<groupId>io.suanpan</groupId>\\s*<artifactId>(.*?)<");
    /** Libraries for applications, which can embed a node. */
    private static final Set<String> ABOVE_THE_NODE = Set.of("gateway-adapter/spring-boot-starter", "gateway-adapter/seata");

    private final Map<String, Integer> floors = new HashMap<>();
    /** Text of each module's pom, by its folder. */
    private final Map<String, String> poms = new TreeMap<>();

    @Test
    void shouldPointEachDependencyDown() throws IOException {
        FLOOR.matcher(Files.readString(Checkout.path("docs/internals/architecture.md"))).results()
            .forEach(row -> List.of(row.group(2).strip().split(" +", -1))
                .forEach(folder -> floors.put(folder, Integer.valueOf(row.group(1)))));
        floors.keySet().forEach(folder -> assertTrue(Files.isDirectory(Checkout.path(folder)), folder));
        readModules("", Files.readString(Checkout.path("pom.xml")));
        final Map<String, String> folders = new HashMap<>();
        poms.forEach((folder, pom) -> folders.put(all(OWN_NAME, pom).get(0), folder));

        final List<String> upwards = new ArrayList<>();
        poms.forEach((folder, pom) -> {
            final int own = floor(ABOVE_THE_NODE.contains(folder) ? "node" : folder);
            all(DEPENDENCY, pom).stream().map(folders::get).filter(used -> floor(used) > own)
                .forEach(used -> upwards.add(folder + " uses " + used));
        });
        assertEquals(List.of(), upwards);
        assertTrue(all(DEPENDENCY, poms.get("add-ons/settlement")).contains("suanpan-node"), "this test sees no dependencies");
    }

    private void readModules(final String above, final String pom) throws IOException {
        for (final String name : all(MODULE, pom)) {
            final String text = Files.readString(Checkout.path(above + name + "/pom.xml"));
            poms.put(above + name, text);
            readModules(above + name + '/', text);
        }
    }

    private int floor(final String folder) {
        final Integer floor = floors.get(Path.of(folder).getName(0).toString());
        assertNotNull(floor, () -> "the picture in docs/internals/architecture.md lacks " + folder);
        return floor;
    }

    private static List<String> all(final Pattern pattern, final String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }
}
