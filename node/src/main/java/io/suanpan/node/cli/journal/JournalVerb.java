package io.suanpan.node.cli.journal;

import io.suanpan.backoffice.audit.JournalDump;
import io.suanpan.journal.JournalFiles;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.JournalChoice;
import io.suanpan.node.cli.Verb;
import io.suanpan.node.cli.VerbException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code suanpan journal}: commands for the journal of a stopped node. */
@Command(name = "journal", description = "Verifies, prints, archives or deletes files of the journal (the write-ahead log).",
    subcommands = {VerifyVerb.class, JournalVerb.Dump.class, ArchiveVerb.class, RetainVerb.class})
public final class JournalVerb extends Verb {
    /** {@code suanpan journal dump}: prints the commands of a journal. */
    @Command(name = "dump", description = "Prints the commands of a journal, one JSON line each.",
        footer = {"", "Lines with the same \"batch\" were submitted together."})
    static final class Dump extends Verb {
        @Mixin
        private JournalChoice journal;

        @Option(names = "--from", paramLabel = "N", defaultValue = "1", description = "First sequence (default: the first in the journal).")
        private long from;

        @Option(names = "--to", paramLabel = "N", description = "Last sequence (default: the last in the journal).")
        private long to = Long.MAX_VALUE;

        @Option(names = "--format", paramLabel = "json", defaultValue = "json", description = "Only json is supported.")
        private Form form;

        @Override
        public Integer call() {
            requireRange();
            final JournalFiles files = journal.files();
            try {
                final JournalDump dump = switch (form) {
                    case JSON -> new JournalDump(from, to, new FileOutputStream(FileDescriptor.out));
                };
                final String fault = dump.run(files);
                if (fault != null) {
                    throw VerbException.failed("the journal is damaged: " + fault, null);
                }
                if (dump.missing() > 0) {
                    err().println("The commit ring has more commands, up to sequence " + dump.missing()
                        + ". The next start writes them into the journal.");
                }
                return ExitCode.OK;
            } catch (final IOException e) {
                throw VerbException.failed("cannot write the lines: " + e.getMessage(), e);
            }
        }

        private void requireRange() {
            if (from < 1) {
                throw usage("--from: must be at least 1, is " + from);
            }
            if (to < from) {
                throw usage("--to: must not be below --from " + from + ", is " + to);
            }
        }

        /** Output format of the commands. */
        enum Form {
            /** One object a line. */
            JSON
        }
    }
}
