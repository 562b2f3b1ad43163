package io.suanpan.backoffice.cli;

import io.suanpan.backoffice.night.Break;
import io.suanpan.backoffice.night.Breaks;
import io.suanpan.backoffice.night.NightPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.SuanpanClient;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.Verb;
import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan breaks}: lists the mismatches between bills and books, or decides one. */
@Command(name = "breaks", sortOptions = false,
    description = "Lists the breaks between the channels' settlement reports and the books, or decides one.",
    footer = {"", "A decision makes its bookings. You can repeat it: nothing is booked twice.",
        "Exit codes: 0 done, 1 a failure or a declined booking, 2 wrong usage or bad input.", "See docs/operate/end-of-day.md."})
public final class BreaksVerb extends Verb {
    @Mixin
    private NightOptions night;

    @Option(names = "--decide", paramLabel = "ID", description = "Decide this break.")
    private String id;

    @Option(names = "--as", paramLabel = "merchant|us|wait",
        description = "With --decide: merchant (charge or credit the merchant), us (write it off, or accept an exception), or "
            + "wait (keep it open).")
    private Breaks.Choice choice;

    @Mixin
    private OutputFormat.Choice output;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (night.seconds < 1) {
            throw usage("--wait: must be at least 1, is " + night.seconds);
        }
        if ((id == null) != (choice == null)) {
            throw usage("--decide and --as must be used together");
        }
        final NightPlan plan = NightPlan.read(night.planFile);
        final NodeNights nights = night.nights(err());
        try (SuanpanClient client = night.connect(nights); TaskReports progress = new TaskReports(isInteractive())) {
            final Breaks breaks = new Breaks(new Books(client), plan, nights.today(), progress);
            if (id == null) {
                show(breaks.list());
                return ExitCode.OK;
            }
            final String done = breaks.decide(id, choice);
            out().println(!output.isJson() ? done
                : new JsonBytes(1_024).startObject().name("id").escaped(id).name("as").text(choice.text()).name("text").escaped(done)
                    .endObject());
        }
        return ExitCode.OK;
    }

    private void show(final List<Break> breaks) {
        if (!output.isJson()) {
            breaks.forEach(each -> out().println(each.id() + "  " + each.text()));
            out().println(breaks.isEmpty() ? "no breaks" : "Decide one with --decide ID --as merchant, us or wait.");
            return;
        }
        final JsonBytes json = new JsonBytes(1_024).startObject().name("breaks").startArray();
        for (final Break each : breaks) {
            json.startObject().name("id").text(each.id().toString()).name("channel").escaped(each.channel()).name("state")
                .text(each.state().text()).name("waits").bool(each.isWaiting()).name("since").text(each.since().toString()).name("subject")
                .escaped(each.subject()).name("ledger").plain(each.ledger()).name("difference").plain(each.owed()).name("withheld")
                .plain(each.withheld()).name("merchants").startArray();
            each.dues()
                .forEach((account, due) -> json.startObject().name("account_id").unsigned(account).name("gives").plain(due).endObject());
            json.endArray().endObject();
        }
        out().println(json.endArray().endObject());
    }
}
