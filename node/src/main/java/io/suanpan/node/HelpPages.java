package io.suanpan.node;

import io.suanpan.node.cli.Verb;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Layout of {@code --help}: verbs in groups, and options in the order of their declaration, with the rare ones apart. */
final class HelpPages {
    /** Heading of each group of verbs, by its first verb. The order is that of {@link SuanpanCommand}. */
    private static final Map<String, String> GROUPS = Map.of("export", "Read and check the books", "snapshot", "Maintain a node",
        "standby", "Other servers and tools", "reconcile", "Add-ons");

    private HelpPages() {}

    /** Gives a command and all its subcommands their help. */
    static void add(final CommandLine line) {
        if (!(line.getCommand() instanceof HelpCommand)) {
            line.getCommandSpec().addOption(OptionSpec.builder("-h", "--help").usageHelp(true).description("Shows this help.").build());
        }
        line.getCommandSpec().usageMessage().sortOptions(false).sortSynopsis(false).synopsisSubcommandLabel("SUBCOMMAND");
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpPages::options);
        if (line.getParent() == null) {
            line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpPages::verbs);
        }
        line.getSubcommands().values().forEach(HelpPages::add);
    }

    private static String options(final Help help) {
        final Map<Boolean, List<OptionSpec>> isRare = help.commandSpec().options().stream().filter(option -> !option.hidden())
            .collect(Collectors.partitioningBy(option -> option.order() == Verb.RARE));
        return help.optionListExcludingGroups(isRare.get(false))
            + (isRare.get(true).isEmpty() ? "" : "\nFor special cases:\n" + help.optionListExcludingGroups(isRare.get(true)));
    }

    private static String verbs(final Help help) {
        final StringBuilder page = new StringBuilder();
        final Map<String, Help> group = new LinkedHashMap<>();
        help.subcommands().forEach((name, verb) -> {
            if (GROUPS.containsKey(name)) {
                page.append(help.commandList(group)).append('\n').append(GROUPS.get(name)).append(":\n");
                group.clear();
            }
            group.put(name, verb);
        });
        return page + help.commandList(group);
    }
}
