package io.suanpan.standalone.config;

import com.typesafe.config.Config;
import io.suanpan.settings.SettingsException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;

/** Settings and values that a released build offered, and {@code reference.conf} no longer shows. Files may still have them. */
final class DeprecatedSettings {
    static final String IDLE_STRATEGY = "node.idle-strategy";

    private static final long PARK_NS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final List<Setting> SETTINGS = List.of(
        new Setting("node.planned-rate", "suanpan plan calculates what a load needs", false),
        new Setting("ledger.history", "statements show the balances of every account", false),
        new Setting("cluster.credentials", "sessions use keys instead of passwords", true),
        new Setting("cluster.client.credentials", "sessions use keys instead of passwords", true));

    /**
     * Setting without effect.
     *
     * @param instead    its replacement
     * @param isSecurity whether it protects the cluster unless it is empty. Ignoring it then would let everybody in
     */
    private record Setting(String name, String instead, boolean isSecurity) {}

    private DeprecatedSettings() {}

    /**
     * Removes the settings that have no effect.
     *
     * @param warnings receives one line for each deprecated setting or value
     * @throws SettingsException if a setting asks for a protection that this build does not have
     */
    static Config remove(final Config given, final Consumer<String> warnings) {
        Config others = given;
        for (final Setting setting : SETTINGS) {
            if (!given.hasPath(setting.name())) {
                continue;
            }
            final String place = place(given, setting.name());
            if (setting.isSecurity() && !given.getString(setting.name()).isEmpty()) {
                throw new SettingsException(place + ": is not supported, because " + setting.instead() + ". Create keys with "
                    + "'suanpan keys create NAME --role ROLE --data DIR', copy the file DIR/keys to every member, give each member and "
                    + "client its key in SUANPAN_KEY, and remove this setting (docs/operate/security.md#clusters)", null);
            }
            warnings.accept(place + ": is deprecated and has no effect; remove it: " + setting.instead());
            others = others.withoutPath(setting.name());
        }
        if (parks(given)) {
            warnings.accept(place(given, IDLE_STRATEGY) + ": park is deprecated; use doorbell or backoff");
        }
        return others;
    }

    /** Whether the idle strategy is {@code park}. */
    static boolean parks(final Config config) {
        return config.hasPath(IDLE_STRATEGY) && "park".equals(config.getAnyRef(IDLE_STRATEGY));
    }

    /** Creates the idle strategy {@code park}, which sleeps for 50 microseconds at a time. */
    static IdleStrategy parking() {
        return new SleepingIdleStrategy(PARK_NS);
    }

    private static String place(final Config given, final String name) {
        return given.getValue(name).origin().description() + ": " + name;
    }
}
