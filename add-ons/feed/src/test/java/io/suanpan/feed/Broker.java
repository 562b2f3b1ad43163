package io.suanpan.feed;

import io.suanpan.engine.process.ChildJvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kafka.Kafka;
import kafka.tools.StorageTool;
import org.apache.kafka.common.Uuid;

/** A real Kafka broker in a process of its own, on loopback. {@code Broker DIRECTORY PORT} runs one by hand, on that port and the next. */
public final class Broker implements AutoCloseable {
    private final Path home;
    private final int port;
    private final String more;

    private Process process;

    /**
     * Starts a broker, without waiting for it.
     *
     * @param more further properties
     */
    Broker(final Path home, final int port, final String more) throws IOException {
        this.home = Files.createDirectories(home);
        this.port = port;
        this.more = more;
        start();
    }

    public static void main(final String[] args) throws IOException {
        final Path home = Files.createDirectories(Path.of(args[0]).toAbsolutePath());
        final int port = Integer.parseInt(args[1]);
        final Path file = Files.writeString(home.resolve("server.properties"), """
            process.roles=broker,controller
            node.id=1
            listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
            controller.listener.names=CONTROLLER
            controller.quorum.voters=1@127.0.0.1:%2$d
            log.dirs=%3$s
            auto.create.topics.enable=false
            offsets.topic.replication.factor=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            transaction.state.log.num.partitions=1
            log.cleaner.dedupe.buffer.size=2097152
            broker.heartbeat.interval.ms=500
            broker.session.timeout.ms=3000
            initial.broker.registration.timeout.ms=300000
            """.formatted(port, port + 1, home.resolve("log")) + (args.length > 2 ? args[2] : ""));
        StorageTool.execute(new String[] {"format", "--ignore-formatted", "--config", file.toString(), "--cluster-id",
            new Uuid(1, port).toString()}, System.out);
        Kafka.main(new String[] {file.toString()});
    }

    String address() {
        return "127.0.0.1:" + port;
    }

    void start() throws IOException {
        final ProcessBuilder child = ChildJvm.of(List.of("-Xmx512m"), Broker.class, home.toString(), Integer.toString(port), more);
        final int classPath = child.command().indexOf("-cp") + 1;
        child.command().set(classPath, child.command().get(classPath) + File.pathSeparator + "target/broker/log4j-api.jar");
        process = child.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(home.resolve("broker.log").toFile()))
            .start();
    }

    /** Ends it like {@code kill -9}. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    /** Throws its output if it has ended. */
    void requireAlive() throws IOException {
        if (!process.isAlive()) {
            throw new AssertionError("the broker has ended: " + Files.readString(home.resolve("broker.log")));
        }
    }

    @Override
    public void close() {
        kill();
    }
}
