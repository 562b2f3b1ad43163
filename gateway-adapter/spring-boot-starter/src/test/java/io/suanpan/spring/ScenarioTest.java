package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.process.Programs;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.Main;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.BeansException;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Campaign: {@code clients/scenarios.table} through all clients and the starter. The runbook's own lines make the keys and set up TLS. */
@Tag(Campaign.LONG)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ScenarioTest extends Scenarios {
    private NodeProcess node;
    private String key;
    private String keyWithoutFacts;
    private String certificate;
    private AnnotationConfigApplicationContext spring;

    @BeforeAll
    void followTheRunbook(@TempDir final Path home) throws Exception {
        final String section = Files.readString(TOP.resolve("docs/operate/runbook.md")).split("## Keys and certificates", -1)[1];
        final String lines = Pattern.compile("(?s)```sh\n(.*?)```").matcher(section).results().limit(4).map(block -> block.group(1))
            .collect(Collectors.joining()).replace("/etc/suanpan", home + "/etc").replace("/var/lib/suanpan", home + "/data")
            .replaceAll(" -[og] suanpan", "");
        final ProcessBuilder shell = new ProcessBuilder("bash", "-ec", """
            program=("$@"); suanpan() { "${program[@]}" "$@"; }; systemctl() { :; }
            mkdir etc data; HOST=127.0.0.1 NAMES=IP:127.0.0.1
            """ + lines + "suanpan keys create plain --role transact --no-disputes --data data > plain.key", "-").directory(home.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
        Programs.require("openssl");
        shell.command().addAll(ChildJvm.of(List.of("-XX:TieredStopAtLevel=1"), Main.class).command());
        assertEquals(0, shell.start().waitFor());
        node = new NodeProcess(home, Files.readString(home.resolve("etc/suanpan.conf")), null, Map.of());
        key = Files.readString(home.resolve("gateway.key")).strip();
        keyWithoutFacts = Files.readString(home.resolve("plain.key")).strip();
        certificate = home.resolve("secrets/ca.pem").toString();
        try (SuanpanClient operator = SuanpanClient.at(node.tcp()).key(Files.readString(home.resolve("secrets/nodes.key")).strip())
            .tls(Path.of(certificate)).connect().within(Duration.ofMinutes(5))) {
            operator.execute(new Batch().add(Command.openAccount(1).ledger(840).code(1)).add(Command.setRule("free")));
            spring = start("scope=shop", "rule=free");
            wallets = spring.getBean(WalletOperations.class);
            client = spring.getBean(SuanpanClient.class);
            operator.execute(Command.setRule("tenth", Fee.to(wallets.open("we", Wallet.FEES, "CNY").accountId(), 2).ratePpm(100_000)));
        }
    }

    @AfterAll
    void stop() {
        Optional.ofNullable(spring).ifPresent(AnnotationConfigApplicationContext::close);
        Optional.ofNullable(node).ifPresent(NodeProcess::close);
    }

    @ParameterizedTest
    @CsvSource({"'', needs-scope. Set suanpan.scope", "scope=shop, needs-rule. Set suanpan.rule", "scope=shop rule=none, set_rule"})
    void shouldNameWhatTheKeyLacksAtTheStartAndInHealth(final String settings, final String cure) {
        final String message = assertThrows(BeansException.class, () -> start(settings.split(" ", -1)).close()).getMessage();
        assertTrue(message.contains(cure), message);
        try (AnnotationConfigApplicationContext unchecked = start((settings + " check-at-start=false").split(" ", -1))) {
            Await.until("health names the cure", () -> {
                final HealthCheck health = new HealthCheck(unchecked.getBean(Ledgers.class));
                assertEquals("DOWN", health.status);
                return health.details.toString().contains(cure);
            });
        }
    }

    @Test
    void shouldStayUpAndNameTheFactsThatTheKeyCannotRecord() {
        try (AnnotationConfigApplicationContext plain = SecuredClusterTest.start(null, node.tcp(), keyWithoutFacts, certificate)) {
            Await.until("health is up, and names the fact", () -> {
                final HealthCheck health = new HealthCheck(plain.getBean(Ledgers.class));
                assertEquals(health.details.containsKey("error") ? "DOWN" : "UP", health.status);
                return String.valueOf(health.details.get("keyCannot")).contains("dispute_order is out_of_bounds");
            });
        }
    }

    @Test
    void shouldBeHealthyAndWithdraw() {
        Await.until("the starter is healthy", () -> "UP".equals(new HealthCheck(spring.getBean(Ledgers.class)).status));
        final Wallet saver = wallets.open("saver", Wallet.USER, "CNY");
        for (int i = 0; i < 2; i++) {
            wallets.credit("saved", saver, Amount.minor(10));
            wallets.freeze("W", saver, Amount.minor(4));
            assertEquals(6, wallets.takeFrozen("W", saver, Amount.minor(4)).balance());
        }
    }

    @ParameterizedTest
    @CsvSource({"python3, python/scenarios.py", "node, node/scenarios.mjs"})
    void shouldPassInAScript(final String program, final String script) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder(Programs.require(program), TOP + "/clients/" + script, "https://" + node.http())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(
            Map.of("SUANPAN_KEY", key, "SSL_CERT_FILE", certificate, "NODE_EXTRA_CA_CERTS", certificate, "PYTHONDONTWRITEBYTECODE", "1"));
        final Process process = builder.start();
        try (PrintStream calls = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
            BufferedReader answers = process.inputReader(StandardCharsets.UTF_8)) {
            final Iterator<String> lines = answers.lines().iterator();
            run(program, row -> {
                calls.println(row.entrySet().stream().map(member -> '"' + member.getKey() + "\":"
                    + (member.getValue().matches("true|false|\\d{1,9}") ? member.getValue() : '"' + member.getValue() + '"'))
                    .collect(Collectors.joining(",", "{", "}")));
                return lines.next();
            });
        } finally {
            process.destroyForcibly();
        }
    }

    /** Only the first application has the database, because each closes it. */
    private AnnotationConfigApplicationContext start(final String... more) {
        return SecuredClusterTest.start(spring == null ? pool : null, node.tcp(), key, certificate, more);
    }
}
