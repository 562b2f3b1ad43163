package io.suanpan.engine.generator;

import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Flag;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Facts about the engine's commands that all generators need. Their texts are the Javadoc of the engine's constants. */
final class Description {
    static final List<Operation> OPERATIONS = Stream.of(Operation.values()).filter(operation -> !operation.isOfNodes()).toList();

    private static final String FINAL = "ok|exists.*|.*_must_(not|be|have)_.*|linked_event_chain_open|id_out_of_range|.*already_.*"
        + "|flags_are_mutually_exclusive|timeout_reserved_for_hold|not_a_hold|hold_has_different_(?!amount).*|hold_expired"
        + "|original_not_refundable|order_cancelled|belongs_to_order|refund_failed|authorization_failed|capture_failed";
    private static final Set<String> LEFT_OUT = Set.of("OrderRecord.rule", "OrderRecord.ruleVersion", "OrderRecord.payers",
        "OrderRecord.payees", "OrderRecord.metadata", "OrderRecord.timeline", "OrderRecord.eventsOmitted", "OrderEvent.number",
        "OrderEvent.fee", "OrderEvent.id", "OrderRecord.kept", "OrderRecord.nextAttempt", "OrderEvent.payer", "OrderEvent.payee",
        "OrderEvent.round", "OrderEvent.feeReturned", "OrderEvent.timeoutS", "OrderEvent.metadata", "OrderEvent.byChannel",
        "OrderEvent.channel", "OrderEvent.channelNumber", "PayeeRecord.rule", "PayeeRecord.ruleVersion");

    private Description() {}

    /** Whether the same command can never get a better result. If it can, a copy that was lost may still be accepted. */
    static boolean isFinal(final ResultCode code) {
        return code.isTransient() || code.text().matches(FINAL);
    }

    /** Members of a record that JSON has. It writes the figures of the payees as {@code payees}. */
    static Stream<RecordComponent> members(final Class<?> record) {
        return Stream.of(record.getRecordComponents()).filter(member -> !member.getName().equals("payeeFigures"));
    }

    /** Whether the JSON of an order always has a member. */
    static boolean isAlwaysShown(final RecordComponent member) {
        return !LEFT_OUT.contains(member.getDeclaringRecord().getSimpleName() + '.' + member.getName());
    }

    static List<String> flags(final Operation operation) {
        return Stream.of(Flag.values()).filter(flag -> flag.bit(operation) != 0).map(Flag::text).toList();
    }

    static List<String> choices(final Field field) {
        return switch (field.type()) {
            case SIDE -> List.of("debit", "credit", "both");
            case FEE_REFUND, FEE_KEEPING -> List.of("proportional", "none");
            case OUTCOME -> List.of("won", "lost");
            default -> throw new IllegalStateException("the generators do not know the type " + field.type() + "; add it to them");
        };
    }

    static List<String> names(final Class<?> type) {
        return Stream.of(type.getEnumConstants()).map(constant -> constant.toString().toLowerCase(Locale.ROOT)).toList();
    }

    static String text(final Enum<?> constant) {
        return source(constant.getDeclaringClass()).find("/\\*\\* (.*) \\*/\n +" + constant.name() + "\\b").group(1)
            .replaceAll(", see \\{.*}", "").replaceAll("\\{@\\w+ (.*?)}", "$1");
    }

    static String text(final RecordComponent member) {
        final String text = source(member.getDeclaringRecord()).find("@param " + member.getName() + " +([^;\n]*)").group(1)
            .replaceAll("\\{@\\w+ (.*?)}", "$1");
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + '.';
    }

    private static Source source(final Class<?> type) {
        return Source.read("engine/src/main/java/" + type.getNestHost().getName().replace('.', '/') + ".java");
    }
}
