package io.suanpan.benchmarks;

import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Verb;
import java.lang.reflect.Field;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;

/** {@code suanpan bench help}: shows all options of one topic. The first page of help hides most of them. */
@Command(name = "help", description = "Shows all options of a topic.")
final class HelpVerb extends Verb {
    @Parameters(paramLabel = "run|cluster|orders|parts|reports", description = "The topic.")
    private Topic topic;

    /** Topic of options: those of one class. */
    enum Topic {
        /** The load and the engine. */
        RUN(BenchOptions.class, "Options of the load and the engine."),
        /** Clusters. */
        CLUSTER(ClusterOptions.class, "Options that measure a cluster."),
        /** Orders. */
        ORDERS(OrderOptions.class, "Options of the orders, and of further measurements with them."),

        /** Parts of the program. */
        PARTS(PartOptions.class, "Options that measure one part of the program alone."),
        /** Suites and reports. */
        REPORTS(ReportOptions.class, "Options for many runs, and for reports.");

        private final Class<?> options;
        private final String description;

        Topic(final Class<?> options, final String description) {
            this.options = options;
            this.description = description;
        }

        private boolean contains(final OptionSpec option) {
            return option.userObject() instanceof Field field && field.getDeclaringClass() == options && option.description().length > 0;
        }
    }

    @Override
    public Integer call() {
        final CommandSpec page = CommandSpec.create().name(spec.parent().qualifiedName());
        page.usageMessage().customSynopsis(page.name() + " [OPTIONS]").description("", topic.description, "").sortOptions(false)
            .autoWidth(true);
        spec.parent().options().stream().filter(topic::contains)
            .forEach(option -> page.addOption(OptionSpec.builder(option).hidden(false).build()));
        new CommandLine(page).usage(out());
        return ExitCode.OK;
    }
}
