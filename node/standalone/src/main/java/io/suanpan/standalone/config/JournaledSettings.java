package io.suanpan.standalone.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.util.SortedMap;

/** Parameters of a journal, under the names of their settings. */
final class JournaledSettings {
    private JournaledSettings() {}

    static Config of(final SortedMap<String, String> journaled) {
        Config config = ConfigFactory.empty("the journal");
        for (final var parameter : journaled.entrySet()) {
            final boolean isTime = parameter.getKey().equals("retention_s");
            final String name = switch (parameter.getKey()) {
                case "retention_s" -> "ledger.retention";
                case "remembers_all" -> "history.enabled";
                default -> "ledger." + parameter.getKey().replace('_', '-');
            };
            config = config.withValue(name,
                ConfigValueFactory.fromAnyRef(isTime ? parameter.getValue() + " s" : parameter.getValue(), "the journal"));
        }
        return config;
    }
}
