package io.suanpan.spring;

import org.springframework.boot.context.properties.ConfigurationProperties;

/** Settings {@code suanpan.embedded.*}, of a node that runs inside the application. */
@ConfigurationProperties("suanpan.embedded")
public final class EmbeddedProperties {
    /** Data directory of the node; empty = the application uses suanpan.addresses. */
    private String directory;
    /** Settings file of the node. */
    private String settings;

    public String getDirectory() {
        return directory;
    }

    public void setDirectory(final String value) {
        directory = value;
    }

    public String getSettings() {
        return settings;
    }

    public void setSettings(final String value) {
        settings = value;
    }
}
