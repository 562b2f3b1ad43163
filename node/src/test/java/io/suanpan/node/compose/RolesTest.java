package io.suanpan.node.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.Entrance;
import io.suanpan.engine.Node;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferRecord;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.past.PostingRow;
import io.suanpan.engine.past.PostingScan;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.history.HistoryException;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.roster.Peers;
import io.suanpan.replication.member.ClusterMember;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.replication.standby.StandbyContext;
import io.suanpan.replication.wire.EgressMessage;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.StandaloneNode;
import io.suanpan.standalone.watch.WatchedNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One behaviour in every role, through {@link Node}. The first order has left memory. The last two tests harm the nodes. */
@Tag(Campaign.LONG)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RolesTest {
    private static final int BASE_PORT = 28_100;
    private static final String FIRST = "ORDER-1";
    private static final int BATCH = 5_000;
    private static final long READS = 100;
    private static final int ORDERS = 350_000;

    private final Map<Role, WatchedNode> nodes = new ConcurrentHashMap<>();
    private final List<WatchedNode> all = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService looker = Executors.newSingleThreadScheduledExecutor();
    private final Set<Path> halted = ConcurrentHashMap.newKeySet();
    private Path home;
    private long nextId = 1_000;

    /** In an order in which each can fail while the later ones go on. */
    enum Role {
        STANDALONE, STANDBY, FOLLOWER, LEADER
    }

    @BeforeAll
    void open(@TempDir final Path directory) throws IOException {
        home = directory;
        final NodeSettings alone = settings("");
        final Path data = home.resolve("standalone");
        nodes.put(Role.STANDALONE, new StandaloneNode(
            new EngineOpening(alone).keptIn(data, Durability.DISK).faultHandler(fault -> halted.add(data)).open(), alone, data));
        final List<MemberNode> members = List.of(member(0), member(1), member(2));
        nodes.put(Role.STANDBY, standby(members.get(0).context().members()));
        all.addAll(nodes.values());
        all.addAll(members);
        final var unused = looker.scheduleWithFixedDelay(() -> all.forEach(node -> node.look(0)), 0, 50, TimeUnit.MILLISECONDS);
        Await.until("all are ready", () -> all.stream().allMatch(node -> node.obstacle() == null));
        members.forEach(member -> nodes.put(member.leads() ? Role.LEADER : Role.FOLLOWER, member));
        for (final Role role : List.of(Role.STANDALONE, Role.LEADER)) {
            send(nodes.get(role), account(1), account(2), order(Id128.of(7)).merchantReference(FIRST).build());
            send(nodes.get(role), account(3), account(4));
            for (final Role scope : Role.values()) {
                send(nodes.get(role), OrderCall.pay("SALE", 3, 4, 100).scope(scope.name()).metadata(Map.of("till", "7")).build());
            }
            for (int i = 0; i < ORDERS; i += BATCH) {
                payOthers(nodes.get(role));
            }
        }
    }

    private NodeSettings settings(final String more) throws IOException {
        return NodeSettings.read(Files.writeString(home.resolve("suanpan.conf"), """
            ledger { accounts = 100, transfers = 1000, holds = 10 }
            node { warn-free-bytes = 2 MiB, reserve-free-bytes = 1 MiB }
            """ + more));
    }

    private MemberNode member(final int id) throws IOException {
        final NodeSettings settings = settings("""
            cluster { members = ["localhost:%d", "localhost:%d", "localhost:%d"], member-id = %d, timeouts = patient }
            cluster.durability = cluster
            node.max-days-ahead = %d
            """.formatted(BASE_PORT, BASE_PORT + 10, BASE_PORT + 20, id, 10 + 5 * id));
        final Path data = Files.createDirectories(home.resolve("member-" + id));
        final ClusterMemberContext context = settings.cluster().member().directory(data);
        final LedgerContext ledger = MemberNode.ledger(settings, data);
        context.service().ledger(ledger).history(MemberNode.history(settings, ledger, data))
            .faultHandler((where, cause) -> halted.add(data));
        return MemberNode.join(context, settings, Peers.NONE);
    }

    private StandbyNode standby(final List<MemberAddress> members) throws IOException {
        final NodeSettings settings = settings("");
        final Path data = home.resolve("standby");
        return StandbyNode.open(settings, new StandbyContext().faultHandler((where, cause) -> halted.add(data))
            .backup(settings.cluster().backup().members(members).directory(data)
                .address(MemberAddress.parse("localhost:" + (BASE_PORT + 30), 0).get(0))));
    }

    @AfterAll
    void close() throws InterruptedException {
        looker.shutdown();
        assertTrue(looker.awaitTermination(Await.DEADLINE_S, TimeUnit.SECONDS));
        all.forEach(CloseHelper::quietClose); // a history that has failed says so once more
    }

    private static Command account(final long id) {
        return Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build();
    }

    private static CommandBuilder order(final Id128 id) {
        return Command.of(Operation.TRANSFER).id(id).debitAccountId(1).creditAccountId(2).amount(100).ledger(156).code(1);
    }

    private Command[] others(final int count) {
        return IntStream.range(0, count).mapToObj(i -> order(Id128.of(nextId++)).build()).toArray(Command[]::new);
    }

    private void payOthers(final Node node) {
        assertEquals(ResultCode.OK, send(node, others(BATCH)).get(BATCH - 1).code());
    }

    /** Sends as a port does. The answer is the results, or the reason of a refusal. */
    private static CompletableFuture<Object> ask(final Entrance entrance, final Command... commands) {
        final CommandBatch batch = new CommandBatch(commands.length + 2);
        List.of(commands).forEach(command -> command.encode(batch));
        final CompletableFuture<Object> answer = new CompletableFuture<>();
        entrance.send(batch.references(List.of(commands)), new Entrance.Caller() {
            @Override
            public void onResults(final ResultBatch results) {
                answer.complete(results.toList());
            }

            @Override
            public void onUnknown(final Throwable cause) {
                answer.completeExceptionally(cause);
            }

            @Override
            public void onRefused(final Submission reason, final CommandBatch refused) {
                answer.complete(reason);
            }
        });
        return answer;
    }

    private static List<Result> results(final Entrance entrance, final Command... commands) {
        final List<?> results = assertInstanceOf(List.class, ask(entrance, commands).join());
        return results.stream().map(Result.class::cast).toList();
    }

    private static List<Result> send(final Node node, final Command... commands) {
        return results(Entrance.forCommands(node), commands);
    }

    /** Node through which the commands of a role go: a standby only follows. */
    private Node writer(final Role role) {
        return nodes.get(role == Role.STANDBY ? Role.LEADER : role);
    }

    /** Reads a node's own state, after it has applied all that was answered. */
    private Result read(final Role role, final Command command) {
        final long answered = nodes.get(role == Role.STANDALONE ? role : Role.LEADER).status().sequence();
        Await.until(role + " has applied " + answered, () -> nodes.get(role).status().sequence() >= answered);
        return results(Entrance.forReads(nodes.get(role)), command).get(0);
    }

    private long paid(final Role role) {
        return read(role, Command.of(Operation.LOOKUP_ACCOUNT).id(1).build()).account().balances().debitsPosted();
    }

    @Order(1)
    @ParameterizedTest
    @EnumSource
    void shouldFindAnOldOrderByItsReference(final Role role) {
        assertEquals(100L * (ORDERS + 1), paid(role));
        assertTrue(nodes.get(role).status().transfers() < ORDERS, "the first order has left memory");
        assertEquals(List.of(Id128.of(7)), nodes.get(role).search(FIRST));
        final TransferRecord found = read(role, Command.of(Operation.LOOKUP_TRANSFER).id(7).build()).transfer();
        assertEquals(FIRST, nodes.get(role).reference(found.timestamp()));
    }

    /** Meanwhile the nodes number only their own commands, such as checkpoints, which make no records. */
    @Order(1)
    @ParameterizedTest
    @EnumSource
    void shouldWriteNothingForReadsOfOldOrders(final Role role) {
        final long first = role == Role.STANDALONE ? 2_000 : 2_000 + ORDERS;
        paid(role);
        final long records = records(role);
        final long sequence = nodes.get(role).status().sequence();
        for (long id = first + role.ordinal() * READS; id < first + (role.ordinal() + 1) * READS; id++) {
            final Command transfer = Command.of(Operation.LOOKUP_TRANSFER).id(id).build();
            final List<Result> results = send(writer(role), OrderCall.read("SALE").scope(role.name()).build(), transfer);
            assertEquals(List.of(OrderState.PAID, 100L), List.of(results.get(0).order().state(), results.get(1).transfer().amount()));
            assertEquals(100, read(role, transfer).transfer().amount());
        }
        assertEquals(records, records(role));
        assertTrue(nodes.get(role).status().sequence() - sequence < READS);
    }

    /** Number of records that a node's history has got. */
    private long records(final Role role) {
        final CompletableFuture<Long> records = new CompletableFuture<>();
        nodes.get(role).host().onLedger(ledger -> records.complete(ledger.memoryAfter() + ledger.transfers()));
        return records.join();
    }

    @Order(1)
    @ParameterizedTest
    @EnumSource
    void shouldPayNewOrdersByTheQuickPath(final Role role) {
        final long before = paidQuickly(role);
        send(writer(role), OrderCall.pay("QUICK-" + role, 3, 4, 100).build());
        assertTrue(before >= Role.values().length, "those before the memory was full");
        assertEquals(before + 1, paidQuickly(role));
    }

    private long paidQuickly(final Role role) {
        paid(role);
        return nodes.get(role).host().progress().paidQuickly();
    }

    @Order(2)
    @ParameterizedTest
    @EnumSource
    void shouldShowAnOldPage(final Role role) {
        final Command first = Command.of(Operation.ACCOUNT_TRANSFERS).id(1).rowLimit(2).flags(PageFlags.DEBITS).build();
        for (final Result result : List.of(read(role, first), send(writer(role), first).get(0))) {
            assertEquals(Id128.of(7), result.page().transfers().get(0).id());
            assertEquals(0, result.page().truncatedAt());
        }
    }

    @Order(2)
    @ParameterizedTest
    @EnumSource
    void shouldScanOldPostings(final Role role) {
        final List<String> rows = new ArrayList<>();
        nodes.get(role).lists(lists -> {
            final byte[] page = lists.postings(new PostingScan()).read(1, 2, Bounds.NONE);
            PostingRow.read(page, 0, page.length, row -> rows.add(row.debitAccountId() + " " + row.scope() + '/' + row.reference()));
        });
        assertEquals(List.of("1 /" + FIRST, "3 STANDALONE/SALE"), rows);
    }

    @Order(3)
    @ParameterizedTest
    @EnumSource
    void shouldNotPayAnOldOrderAgain(final Role role) {
        final Id128 old = Id128.of((role == Role.STANDALONE ? 1_000 : 1_000 + ORDERS) + role.ordinal());
        assertEquals(ResultCode.EXISTS, send(writer(role), order(old).build()).get(0).code());
        assertEquals(100L * (ORDERS + 1), paid(role));
    }

    @Order(4)
    @ParameterizedTest
    @EnumSource
    void shouldRefundAnOldOrderOnce(final Role role) {
        final Id128 old = Id128.of((role == Role.STANDALONE ? 1_100 : 1_100 + ORDERS) + role.ordinal());
        final CommandBuilder refund = Command.of(Operation.REFUND).reference(old).amount(60);
        assertEquals(ResultCode.OK, send(writer(role), refund.id(nextId++).build()).get(0).code());
        assertEquals(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, send(writer(role), refund.id(nextId++).build()).get(0).code());
        assertEquals(60, read(role, Command.of(Operation.LOOKUP_TRANSFER).id(old).build()).transfer().remaining());
    }

    @Order(4)
    @ParameterizedTest
    @EnumSource
    void shouldReadRefundAndCancelAnOldOrderByItsNumber(final Role role) {
        final String scope = role.name();
        final Command lookup = OrderCall.read("SALE").scope(scope).build();
        final Result paid = read(role, lookup);
        assertEquals(List.of(OrderState.PAID, Map.of("till", "7")), List.of(paid.order().state(), paid.order().metadata()));
        assertTrue(nodes.get(role).search("SALE").contains(paid.id()));
        assertEquals(ResultCode.OK, send(writer(role), OrderCall.refund("SALE", "R-1").scope(scope).amount(60).build()).get(0).code());
        assertEquals("R-1", read(role, lookup).order().timeline().get(1).number());
        assertEquals(40, send(writer(role), OrderCall.cancel("SALE").scope(scope).build()).get(0).amount());
        assertEquals(OrderState.CANCELLED, read(role, lookup).order().state());
        assertEquals(ResultCode.NOT_FOUND, read(role, OrderCall.read("SALE").build()).code());
    }

    @Order(4)
    @ParameterizedTest
    @EnumSource
    void shouldKeepNames(final Role role) {
        final List<Names> names = List.of(Names.ofAccount(1).withOwner("=" + role), Names.ofTransferCode(1).withName("费" + role));
        send(writer(role), names.stream().map(Names::command).toArray(Command[]::new));
        assertEquals(names.get(0), read(role, Names.ofAccount(1).command()).names());
        Await.until("the name is published",
            () -> names.get(1).name().equals(nodes.get(role).host().codeNames().of(Names.Subject.TRANSFER_CODE, 1)));
    }

    @Order(4)
    @ParameterizedTest
    @EnumSource(names = {"LEADER", "FOLLOWER"})
    void shouldReachOnlyItsOwnLeaderThroughSharedMemory(final Role role) throws IOException {
        final ClusterMember member = ((MemberNode) nodes.get(role)).member();
        final String counters = Files.readString(Path.of(member.aeronDirectory(), "cnc.dat"), StandardCharsets.ISO_8859_1);
        final String answers = "sub-pos: [-0-9 ]+ " + EgressMessage.MEMBER_STREAM + " aeron:ipc";
        assertEquals(role == Role.LEADER, Pattern.compile(answers).matcher(counters).find());
    }

    /** Each member has another bound. */
    @Order(4)
    @ParameterizedTest
    @EnumSource
    void shouldBoundADayCutByTheSettingOfTheNodeThatTakesIt(final Role role) {
        final Node node = writer(role);
        final int bound = node instanceof MemberNode member ? 10 + 5 * member.context().memberId() : DayCuts.DAYS_AHEAD;
        final int today = (int) LocalDate.now(ZoneOffset.UTC).toEpochDay();
        final CommandBuilder cut = Command.of(Operation.DAY_CUT);
        assertEquals(Submission.MALFORMED, ask(Entrance.forCommands(node), cut.bookDate(DayCuts.LAST_DATE + 1).build()).join());
        assertEquals(ResultCode.BOOK_DATE_TOO_FAR, send(node, cut.bookDate(today + bound + 2).build()).get(0).code());
        final int date = today + 1 + role.ordinal();
        assertEquals(ResultCode.OK, send(node, cut.bookDate(date).build()).get(0).code());
        Await.until(role + " has the date", () -> nodes.get(role).status().ledger().bookDate() == date);
    }

    @Order(5)
    @ParameterizedTest
    @EnumSource
    void shouldOnlyReadWhileItsDiskIsFull(final Role role) {
        final WatchedNode node = nodes.get(role);
        final long before = paid(role);
        node.disk().free(() -> 1);
        Await.until("it has seen its disk", () -> role == Role.STANDBY || node.fullDisk() != null);
        assertEquals(role == Role.STANDBY ? Submission.STOPPED : Submission.READ_ONLY, ask(Entrance.forCommands(node), others(1)).join());
        assertEquals(before, paid(role));
        if (node instanceof MemberNode) {
            Await.until("the cluster knows",
                () -> nodes.get(Role.LEADER).fullDisk() != null && nodes.get(Role.FOLLOWER).fullDisk() != null);
        }
        node.disk().free(() -> 1L << 40);
        Await.until("all accept payments", () -> all.stream().allMatch(each -> each.fullDisk() == null));
        assertEquals(ResultCode.OK, send(writer(role), others(1)).get(0).code());
    }

    /** The history's next file finds no directory. */
    @Order(6)
    @ParameterizedTest
    @EnumSource
    void shouldStopWhenItsHistoryCannotWrite(final Role role) throws IOException {
        final WatchedNode node = nodes.get(role);
        Files.move(node.data().resolve("history"), node.data().resolve("gone"));
        final Entrance writer = Entrance.forCommands(nodes.get(role == Role.STANDALONE ? role : Role.LEADER));
        Await.until(role + " has stopped", () -> {
            final CompletableFuture<Object> answer = ask(writer, others(BATCH));
            Await.until("an answer or the stop", () -> answer.isDone() || halted.contains(node.data()));
            return halted.contains(node.data());
        });
        assertInstanceOf(HistoryException.class, node.status().fault());
        assertEquals(Submission.STOPPED, ask(Entrance.forReads(node), Command.of(Operation.LOOKUP_ACCOUNT).id(1).build()).join());
        if (role != Role.LEADER) {
            all.remove(node);
            CloseHelper.quietClose(node);
        }
    }
}
