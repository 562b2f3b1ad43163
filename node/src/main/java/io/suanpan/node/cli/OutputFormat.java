package io.suanpan.node.cli;

import picocli.CommandLine.Option;

/** Output format of a command's figures. */
public enum OutputFormat {
    /** For people. */
    TEXT,

    /** For programs: the last line is one JSON object. */
    JSON;

    /** The option {@code --format}, for {@code @Mixin}. */
    public static final class Choice {
        @Option(names = "--format", paramLabel = "text|json", defaultValue = "text",
            description = "Format of the output: text (default) or json.")
        private OutputFormat format;

        /** Chosen format: text by default. */
        public OutputFormat format() {
            return format;
        }

        /** Whether the output is for programs. */
        public boolean isJson() {
            return format == JSON;
        }
    }
}
