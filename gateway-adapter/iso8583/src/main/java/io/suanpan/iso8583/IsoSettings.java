package io.suanpan.iso8583;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.suanpan.access.KeyFile;
import io.suanpan.access.Keys;
import io.suanpan.access.Tls;
import io.suanpan.settings.SettingsException;
import io.suanpan.settings.SettingsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Checked settings of the adapter. {@code defaults.conf} describes each one. Immutable. */
public final class IsoSettings {
    private static final Config DEFAULTS = ConfigFactory.parseResources(IsoSettings.class, "defaults.conf");
    private static final int MAX_PORT = 65_535;
    private static final int MAX_CODE = 65_535;
    private static final int MAX_COUNT = 1_000_000;
    private static final Duration LONGEST = Duration.ofDays(360);

    final int port;
    final int metricsPort;
    final List<String> nodes;
    final Duration nodeTimeout;
    final int connections;
    final int openMessages;
    final Duration idleTimeout;
    final int holdTimeoutS;
    final int purchaseCode;
    final int authorisationCode;
    final AccountLookup cards;
    final AccountLookup merchants;
    final boolean hasAsciiLength;
    final MessageCodec codec;
    private final Config config;
    private final String host;
    private final Tls tls;
    private final Keys keys;

    IsoSettings(final Config given) throws IOException {
        refuseUnknown(given);
        config = given.withFallback(DEFAULTS);
        host = config.getString("host");
        port = number("port", 0, MAX_PORT);
        metricsPort = number("metrics-port", 0, MAX_PORT);
        nodes = config.getStringList("nodes");
        nodeTimeout = duration("node-timeout", Duration.ofMillis(1));
        connections = number("connections", 1, MAX_COUNT);
        openMessages = number("open-messages", 1, MAX_COUNT);
        idleTimeout = duration("idle-timeout", Duration.ofMillis(1));
        holdTimeoutS = (int) duration("hold-timeout", Duration.ofSeconds(1)).toSeconds();
        purchaseCode = number("codes.purchase", 1, MAX_CODE);
        authorisationCode = number("codes.authorisation", 1, MAX_CODE);
        hasAsciiLength = isChosen("length-prefix", "ascii", "binary");
        codec = new MessageCodec(config, number("header-bytes", 0, 256), isChosen("bitmap", "binary", "hex"));
        cards = new AccountLookup(config, "cards", number("cards.field", 2, MessageCodec.LAST_FIELD));
        merchants = new AccountLookup(config, "merchants", number("merchants.field", 2, MessageCodec.LAST_FIELD));
        tls = readTls();
        keys = readKeys();
    }

    /**
     * Reads a settings file.
     *
     * @throws IllegalArgumentException if a setting is wrong; names the setting and the rule
     * @throws IOException              if the certificate or the keys cannot be used
     */
    public static IsoSettings read(final Path file) throws IOException {
        try {
            return new IsoSettings(SettingsFile.read(file));
        } catch (final ConfigException | SettingsException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Address on which the adapter listens. */
    public String host() {
        return host;
    }

    /** Certificate of the port; null = no TLS. */
    public Tls tls() {
        return tls;
    }

    /** Client certificates of the switches. */
    public Keys keys() {
        return keys;
    }

    static void require(final boolean holds, final String rule) {
        if (!holds) {
            throw new IllegalArgumentException(rule);
        }
    }

    /** Both times identify a message, so {@code message-time} has nothing left to choose. */
    private static void refuseUnknown(final Config given) {
        given.withoutPath("message-time").withoutPath("cards.accounts").withoutPath("merchants.accounts").entrySet()
            .forEach(setting -> require(DEFAULTS.hasPath(setting.getKey()), setting.getKey() + ": no such setting"));
    }

    private int number(final String name, final int least, final int most) {
        final double value = config.getDouble(name);
        require(value >= least && value <= most && value == Math.rint(value),
            name + ": must be an integer from " + least + " to " + most + ", is " + config.getString(name));
        return (int) value;
    }

    private Duration duration(final String name, final Duration least) {
        final Duration value = config.getDuration(name);
        require(value.compareTo(least) >= 0 && value.compareTo(LONGEST) <= 0,
            name + ": must be " + least.toMillis() + " ms to " + LONGEST.toDays() + " days, is " + config.getString(name));
        return value;
    }

    private boolean isChosen(final String name, final String choice, final String other) {
        final String value = config.getString(name);
        require(value.equals(choice) || value.equals(other), name + ": must be " + choice + " or " + other + ", is " + value);
        return value.equals(choice);
    }

    private Tls readTls() throws IOException {
        final String certificate = config.getString("tls.certificate");
        final String privateKey = config.getString("tls.private-key");
        require(certificate.isEmpty() == privateKey.isEmpty(), "tls.certificate and tls.private-key: set both or none");
        return certificate.isEmpty() ? null : new Tls(Path.of(certificate), Path.of(privateKey));
    }

    private Keys readKeys() throws IOException {
        final String file = config.getString("keys.file");
        if (file.isEmpty()) {
            return new Keys();
        }
        require(tls != null, "keys.file: needs tls, because a switch identifies itself with a client certificate");
        final Keys read = new Keys(new KeyFile(Path.of(file)));
        require(read.areNeeded(), "keys.file: " + file + " has no key; add the switch's certificate with: suanpan keys create");
        return read;
    }
}
