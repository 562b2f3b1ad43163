package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.IncompatibleThreadStateException;
import com.sun.jdi.Location;
import com.sun.jdi.ThreadReference;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.EventRequest;
import io.suanpan.client.Command;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.cli.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes, in which a debugger suspends one thread. */
@Tag(Campaign.LONG)
class StandstillServeTest {
    private static final String DEBUGGER = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0";
    /** Without checkpoints, the log of an idle cluster does not move. */
    private static final String SETTINGS = "node.standstill-timeout = 15 s, cluster { timeouts = patient, checkpoint-interval = 0 s }";

    @TempDir
    private Path home;

    @Test
    void shouldEndWhenAThreadHangsButNotWhenIdleOrWithoutAMajority() throws IOException, IllegalConnectorArgumentsException {
        try (ServingNode single = new ServingNode(home, home.resolve("single"), ServingNode.SETTINGS + SETTINGS, DEBUGGER);
            ThreeMembers three = new ThreeMembers(home, SETTINGS, DEBUGGER)) {
            requireEnd(three.nodes().get(0), "clustered-service.*");
            requireEnd(three.nodes().get(1), "consensus-module.*");
            requireEnd(single, "suanpan-(ring|engine|ledger|shared)");
            assertTrue(three.nodes().get(2).isAlive(), three.nodes().get(2)::err);
        }
    }

    @Test
    void shouldEndWhenThePortsThreadHangsInTheFsync() throws Exception {
        try (ServingNode node = new ServingNode(home, home.resolve("single"),
            ServingNode.SETTINGS + SETTINGS + ", tcp.port = 0, node { threading-mode = shared, durability = disk }", DEBUGGER);
            SuanpanClient client = SuanpanClient.connect(node.out().replaceFirst("(?s).*tcp port +([0-9.:]+).*", "$1"))) {
            final VirtualMachine machine = attach(node);
            client.execute(Command.openAccount(1).ledger(156).code(1));
            final Location fsync = machine.classesByName("io.suanpan.journal.DiskStore").get(0).methodsByName("commit").get(0).location();
            final List<ThreadReference> ports = machine.allThreads().stream().filter(one -> one.name().startsWith("suanpan-tcp")).toList();
            for (final ThreadReference port : ports) {
                final BreakpointRequest hang = machine.eventRequestManager().createBreakpointRequest(fsync);
                hang.addThreadFilter(port);
                hang.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
                hang.enable();
            }
            Await.until("the port's thread hangs", () -> {
                var unused = client.submit(Command.openAccount(1).ledger(156).code(1));
                return ports.stream().anyMatch(ThreadReference::isAtBreakpoint);
            });
            requireEnd(node);
        }
    }

    private static void requireEnd(final ServingNode node, final String thread) throws IOException, IllegalConnectorArgumentsException {
        assertTrue(node.isAlive(), node::err);
        final List<ThreadReference> threads = attach(node).allThreads();
        final ThreadReference chosen = threads.stream().filter(one -> one.name().matches(thread)).findFirst()
            .orElseThrow(() -> new AssertionError(threads));
        Await.until(chosen.name() + " is suspended", () -> suspendIfParked(chosen));
        requireEnd(node);
    }

    /** A thread that is suspended while it inflates a class from a jar blocks the collector, and with it all threads. */
    private static boolean suspendIfParked(final ThreadReference thread) {
        thread.suspend();
        try {
            if (thread.frame(0).location().method().name().equals("park")) {
                return true;
            }
        } catch (final IncompatibleThreadStateException e) {
            throw new IllegalStateException(e);
        }
        thread.resume();
        return false;
    }

    private static VirtualMachine attach(final ServingNode node) throws IOException, IllegalConnectorArgumentsException {
        final AttachingConnector debugger = Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(connector -> connector.name().endsWith("SocketAttach")).findFirst().orElseThrow();
        final Map<String, Connector.Argument> address = debugger.defaultArguments();
        address.get("hostname").setValue("127.0.0.1");
        address.get("port").setValue(node.out().replaceFirst("(?s).*dt_socket at address: (\\d+).*", "$1"));
        return debugger.attach(address);
    }

    private static void requireEnd(final ServingNode node) {
        Await.until("it is not ready", () -> !isReady(node));
        assertEquals(ExitCode.TRY_AGAIN, node.exitCode(), node::err);
    }

    private static boolean isReady(final ServingNode node) {
        try {
            return node.get("/health/ready").statusCode() == 200;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
