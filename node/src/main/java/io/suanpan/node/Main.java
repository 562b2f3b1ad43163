package io.suanpan.node;

import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.Terminal;
import io.suanpan.node.logs.JsonLog;
import io.suanpan.node.serve.HeapKeeper;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.security.Security;
import java.util.Set;

/** Entry point of the program: {@code ./suanpan} starts it. */
public final class Main {
    /** Subcommands whose whole output is a log. */
    private static final Set<String> SERVERS = Set.of("serve", "standby", "iso8583");

    private Main() {}

    /**
     * Runs one subcommand, and exits with its exit code.
     *
     * @param args name and options of the subcommand
     */
    public static void main(final String[] args) {
        if (JsonLog.fault() != null) {
            System.err.println("suanpan: " + JsonLog.fault());
            System.exit(ExitCode.USAGE);
        }
        System.getProperties().putIfAbsent("logback.configurationFile", "io/suanpan/node/logback.xml");
        System.getProperties().putIfAbsent("io.netty.leakDetection.level", "disabled"); // it takes 5 % of the TCP port's time
        final String negativeTtl = System.getProperty("sun.net.inetaddr.negative.ttl");
        if (negativeTtl != null) { // Java's own file of security settings would win over it
            Security.setProperty("networkaddress.cache.negative.ttl", negativeTtl);
        }
        if (Boolean.getBoolean("suanpan.keeps-heap-small")) { // the launcher knows the tools that may stop for it
            HeapKeeper.startInTool();
        }
        final boolean isLogged = JsonLog.isOn() && args.length > 0 && SERVERS.contains(args[0]);
        final StandardOutput standardOutput = new StandardOutput();
        final PrintWriter out = new PrintWriter(isLogged ? JsonLog.info() : standardOutput, true, StandardCharsets.UTF_8);
        final PrintWriter err = new PrintWriter(isLogged ? JsonLog.error() : System.err, true, StandardCharsets.UTF_8);
        final int exitCode = new SuanpanCommand(Terminal.ofProcess(), out, err).run(args);
        out.flush();
        if (standardOutput.complaint() != null) {
            err.println("suanpan: " + standardOutput.complaint());
        }
        System.exit(exitCode == ExitCode.OK && !standardOutput.isWhole() ? ExitCode.FAILED : exitCode);
    }
}
