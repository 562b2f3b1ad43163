package io.suanpan.node.cli;

import io.suanpan.text.JsonBytes;
import java.io.PrintWriter;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code suanpan version}: shows the version of the program, its Java version and the machine. */
@Command(name = "version", description = "Prints the versions of Suanpan, Java and the operating system.")
public final class VersionVerb extends Verb {
    @Mixin
    private OutputFormat.Choice choice;

    @Override
    public Integer call() {
        final PrintWriter out = out();
        switch (choice.format()) {
            case TEXT -> printText(BuildInfo.load(), out);
            case JSON -> out.println(toJson(BuildInfo.load()));
        }
        return ExitCode.OK;
    }

    private static void printText(final BuildInfo build, final PrintWriter out) {
        out.printf(Locale.ROOT, "suanpan %s%n", build.text());
        out.printf(Locale.ROOT, "java    %s, %s, %s%n", property("java.version"), property("java.vm.name"), property("java.vendor"));
        out.printf(Locale.ROOT, "os      %s %s %s, %d processors%n",
            property("os.name"), property("os.version"), property("os.arch"), Runtime.getRuntime().availableProcessors());
    }

    private static String toJson(final BuildInfo build) {
        return new JsonBytes(512).startObject()
            .name("version").escaped(build.version())
            .name("commit").escaped(build.commit())
            .name("changed").bool(build.changed())
            .name("java").escaped(property("java.version"))
            .name("vm").escaped(property("java.vm.name"))
            .name("vendor").escaped(property("java.vendor"))
            .name("os").escaped(property("os.name"))
            .name("os_version").escaped(property("os.version"))
            .name("arch").escaped(property("os.arch"))
            .name("processors").plain(Runtime.getRuntime().availableProcessors())
            .name("heap_bytes").plain(Runtime.getRuntime().maxMemory())
            .endObject().toString();
    }

    private static String property(final String name) {
        return System.getProperty(name);
    }
}
