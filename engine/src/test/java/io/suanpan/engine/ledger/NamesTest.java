package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.CodeNames;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Names.Subject;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.model.Stamped;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.engine.state.StateCapture;
import io.suanpan.engine.state.StateException;
import io.suanpan.engine.state.StatePages;
import io.suanpan.engine.state.StateTable;
import io.suanpan.engine.stream.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Names and owners, compared with a plain map: through undone chains, full tables, captures and restores. */
class NamesTest {
    private static final int ACCOUNTS = 5_000;
    private static final int RING = 1 << 14;
    private static final List<String> TEXTS = List.of("", "", "Fees", "=1+1", "<b>\"x\",'y'</b>", "手续费", "x".repeat(64), "𠮷".repeat(16));

    private final LedgerContext context = new LedgerContext().accounts(ACCOUNTS).transfers(16).holds(1);
    private final Map<Names, Names> expected = new HashMap<>();
    private FramedLedger live = new FramedLedger(context, RING);

    @BeforeEach
    void openAccounts() {
        apply(IntStream.rangeClosed(1, ACCOUNTS).mapToObj(id -> Command.of(Operation.OPEN_ACCOUNT).id(id * 7L).ledger(1).code(1).build())
            .toList());
    }

    @Test
    void shouldKeepEachKindOfTextApart() {
        final List<Names> subjects = List.of(Names.ofAccount(7), Names.ofLedger(1), Names.ofAccountCode(1), Names.ofTransferCode(1),
            Names.ofLedger(-1));
        subjects.forEach(subject -> apply(subject.withName(subject.subject() + " " + subject.number())));
        assertEquals(Names.ofAccount(7).withName("ACCOUNT 7").withOwner("Li"), apply(Names.ofAccount(7).withOwner("Li")).names());
        subjects.forEach(subject -> assertEquals(subject.subject() + " " + subject.number(), apply(subject).names().name()));
        assertEquals(Names.ofAccount(7).withOwner("Li"), apply(Names.ofAccount(7).withName("")).names());
        assertEquals(ResultCode.ACCOUNT_NOT_FOUND, apply(Names.ofAccount(8).withName("x")).code());
        assertEquals(ResultCode.NOT_FOUND, apply(Names.ofAccount(8)).code());
    }

    @Test
    void shouldRefuseOnlyNewTextsWhenFull() {
        apply(IntStream.rangeClosed(1, ACCOUNTS).mapToObj(id -> Names.ofAccount(id * 7L).withOwner("o").command()).toList());
        apply(IntStream.rangeClosed(1, CodeNames.MOST).mapToObj(ledger -> Names.ofLedger(ledger).withName("l").command()).toList());
        assertEquals(ResultCode.NAMES_EXHAUSTED, apply(Names.ofAccount(7).withName("n")).code());
        assertEquals(ResultCode.NAMES_EXHAUSTED, apply(Names.ofTransferCode(2).withName("n")).code());
        for (final Names next : List.of(Names.ofAccount(7).withName(""), Names.ofAccount(7).withOwner("p"), Names.ofLedger(1).withName("m"),
            Names.ofAccount(14).withOwner(""), Names.ofAccount(7).withName("n"), Names.ofLedger(2).withName(""),
            Names.ofTransferCode(2).withName("n"))) {
            assertEquals(ResultCode.OK, apply(next).code(), next::toString);
        }
    }

    @Test
    void shouldHaveATableAndAHashOnlyWhileThereAreNames() {
        final int tables = live.ledger().tables().list().size();
        final long without = live.ledger().books.digest(0, 0);
        apply(Names.ofTransferCode(2).withName("Fees, taken"));
        assertEquals(tables + 1, live.ledger().tables().list().size());
        assertNotEquals(without, live.ledger().books.digest(0, 0));
        apply(Names.ofTransferCode(2).withName(""));
        assertEquals(tables, live.ledger().tables().list().size());
        assertEquals(without, live.ledger().books.digest(0, 0));
    }

    @Test
    void shouldRefuseAStateWithAChangedName() {
        apply(Names.ofAccount(7).withOwner("Li"));
        final StateCapture capture = begin();
        for (int word = 0; word < 9; word++) {
            final StateCopy copy = StateCopy.of(live.ledger());
            copy.flip("names.0", word);
            assertThrows(StateException.class, () -> copy.restored(context, capture));
        }
    }

    @Test
    void shouldAgreeWithAMapThroughChainsAndCaptures() {
        final Random random = new Random(Seeds.next(NamesTest.class));
        for (int round = 0; round < 4; round++) {
            final Map<Names, Names> atCapture = new HashMap<>(expected);
            final StateCopy plain = StateCopy.of(live.ledger());
            final StateCopy captured = StateCopy.empty(live.ledger());
            final StateCapture capture = begin();
            final StatePages pages = new StatePages(capture, StateTable.BLOCK * 1_024);
            for (int chain = 0; chain < 1_600; chain++) {
                playChain(random);
            }
            while (captured.takeNext(pages)) {
                pages.drain();
            }
            live.ledger().endCapture();
            captured.requireEqual(plain);
            requireNames(new FramedLedger(captured.restored(context, capture), RING), atCapture);
            live = new FramedLedger(StateCopy.of(live.ledger()).restored(context, begin()), RING);
            requireNames(live, expected);
        }
        assertTrue(live.ledger().tables().list().stream().anyMatch(table -> table.name().equals("names.1")), "a second part");
    }

    /** Sets some texts in one chain. Every third chain fails at its end. */
    private void playChain(final Random random) {
        final boolean fails = random.nextInt(3) == 0;
        final List<Command> chain = new ArrayList<>();
        final Map<Names, Names> changed = new HashMap<>();
        for (int i = random.nextInt(1, 5); i > 0; i--) {
            final Subject kind = random.nextBoolean() ? Subject.ACCOUNT : Subject.values()[random.nextInt(Subject.values().length)];
            final Names subject = new Names(kind, 7L * random.nextInt(1, 2_400), null, null);
            final Names old = changed.getOrDefault(subject, expected.getOrDefault(subject, subject));
            final String text = TEXTS.get(random.nextInt(TEXTS.size()));
            final String kept = text.isEmpty() ? null : text;
            final boolean isOwner = kind == Subject.ACCOUNT && random.nextBoolean();
            changed.put(subject, new Names(kind, subject.number(), isOwner ? old.name() : kept, isOwner ? kept : old.owner()));
            final Names set = isOwner ? subject.withOwner(text) : subject.withName(text);
            chain.add(set.command().toBuilder().flags(TransferFlags.LINKED).build());
        }
        chain.add(fails ? Names.ofAccount(8).withName("x").command() : Names.ofLedger(1).command());
        assertEquals(fails ? ResultCode.LINKED_EVENT_FAILED : ResultCode.OK, apply(chain).get(0).code());
        if (!fails) {
            expected.putAll(changed);
        }
    }

    private static void requireNames(final FramedLedger ledger, final Map<Names, Names> all) {
        all.forEach((subject, names) -> assertEquals(names, apply(ledger, List.of(subject.command())).get(0).names()));
        final CodeNames codes = LedgerNames.ofCodes(ledger.ledger());
        all.values().stream().filter(names -> names.subject() != Subject.ACCOUNT)
            .forEach(names -> assertEquals(names.name(), codes.of(names.subject(), names.number())));
        assertEquals(all.values().stream().filter(names -> names.subject() == Subject.ACCOUNT)
            .mapToInt(names -> (names.name() == null ? 0 : 1) + (names.owner() == null ? 0 : 1)).sum(),
            LedgerNames.accountTexts(ledger.ledger()));
        assertNull(codes.of(Subject.LEDGER, 1));
    }

    private StateCapture begin() {
        final StateCapture capture = new StateCapture(live.ledger().tables(), new ImageMemory(1 << 14, 1 << 14));
        live.ledger().begin(capture);
        return capture;
    }

    private Result apply(final Names names) {
        return apply(List.of(names.command())).get(0);
    }

    private List<Result> apply(final List<Command> commands) {
        return apply(live, commands);
    }

    private static List<Result> apply(final FramedLedger ledger, final List<Command> commands) {
        final long last = ledger.sequence();
        return ledger.apply(IntStream.range(0, commands.size()).mapToObj(i -> new Stamped(commands.get(i), last + i + 1, last + i + 1))
            .toList());
    }
}
