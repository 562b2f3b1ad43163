package io.suanpan.engine.generator;

import static io.suanpan.engine.generator.Description.OPERATIONS;
import static io.suanpan.engine.generator.Source.camel;
import static io.suanpan.engine.generator.Source.each;
import static io.suanpan.engine.generator.Source.quoted;
import static io.suanpan.engine.generator.Source.snake;
import static io.suanpan.engine.generator.Source.wrapped;

import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.FieldType;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.PayeeRecord;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.generator.Shape.Member;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Generates the types, tables and methods of the clients for Python and Node.js. */
enum ScriptParts {
    PYTHON,
    NODE;

    static List<Source> all() {
        return List.of(
            Source.read("clients/python/suanpan.py").part("types", PYTHON.types()).part("tables", PYTHON.tables())
                .part("methods", methods(operation -> """
                        def %1$s(self, **members: Unpack[%2$s]) -> Outcome:
                            ""\"%3$s""\"
                            return self.execute("%1$s", **members)
                    """.formatted(operation.text(), name(operation), Description.text(operation)))),
            Source.read("clients/node/suanpan.mjs").part("tables", NODE.tables())
                .part("methods", methods(operation -> "    %s(members%s) { return this.execute(\"%s\", members); }"
                    .formatted(camel(operation.text()), operation == Operation.TRIAL_BALANCE ? " = {}" : "", operation.text())) + '\n'),
            Source.read("clients/node/suanpan.d.mts").part("types", NODE.types())
                .part("methods", methods(operation -> "    /** " + Description.text(operation) + " */\n    " + camel(operation.text())
                    + (operation == Operation.TRIAL_BALANCE ? "(members?: " : "(members: ") + name(operation) + "): Promise<Outcome>;")
                    + '\n'));
    }

    /** The method {@code pay} is written by hand, because it also sends an {@code entry}. */
    private static String methods(final Function<Operation, String> method) {
        return each(OPERATIONS.stream().filter(operation -> operation != Operation.PAY).toList(), "\n", method);
    }

    /** Name of an operation's type. The cases are released names. */
    private static String name(final Operation operation) {
        return switch (operation) {
            case OPEN_ACCOUNT -> "Opening";
            case REVERSE -> "Reversal";
            case SET_LIMIT -> "Limit";
            case UNFREEZE -> "Freeze";
            case SET_VELOCITY -> "Velocity";
            case LOOKUP_ACCOUNT, LOOKUP_TRANSFER -> "Lookup";
            case ACCOUNT_TRANSFERS, ACCOUNT_BALANCES -> "Page";
            case BALANCES_AT -> "Closing";
            case PAY -> "ByRule";
            case SET_RULE -> "Rule";
            case LOOKUP_RULE -> "RuleVersion";
            case SET_NAME -> "Naming";
            case LOOKUP_NAME -> "Subject";
            default -> camel('_' + operation.text());
        };
    }

    private String tables() {
        final Set<FieldType> texts = Set.of(FieldType.REFERENCE, FieldType.RULE, FieldType.NAME, FieldType.SCOPE, FieldType.CHANNEL_NUMBER);
        return table("FINAL", Stream.of(ResultCode.values()).filter(Description::isFinal).map(ResultCode::text))
            + table("TEXTS", Stream.of(Field.values()).filter(field -> texts.contains(field.type())).map(Field::text))
            + table("WITH_ID", Stream.concat(Stream.of("entry"), operations(one -> one.layout() == Operation.Layout.TRANSFER)))
            + table("ON_ORDER", operations(one -> one.layout() == Operation.Layout.ORDER && one != Operation.FIND_ORDER))
            + table("WITH_ATTEMPTS",
                operations(one -> Fields.of(one).has(Field.ATTEMPT) && !Fields.of(one).list().contains(Field.FAILED_ATTEMPT)
                    && one != Operation.CANCEL_ORDER))
            + table("ORDER_INTEGERS", Stream.of(OrderRecord.class.getRecordComponents())
                .filter(member -> member.getType() == long.class && type(member).equals(pick("int", "bigint")))
                .map(member -> snake(member.getName())));
    }

    private static Stream<String> operations(final Predicate<Operation> wanted) {
        return OPERATIONS.stream().filter(wanted).map(Operation::text);
    }

    private String table(final String name, final Stream<String> texts) {
        final String words = wrapped(String.join(" ", texts.sorted().toList()), 4);
        return pick("_%s = frozenset(\"\"\"%s\"\"\".split())\n", "const %s = new Set(`%s`.split(/\\s+/));\n").formatted(name, words);
    }

    private String types() {
        final String command = "id|reference|attempt|previous_id|user_data.*|dry_run";
        final List<Shape> bases = List.of(shape("Change", Operation.HOLD, "dry_run"), shape("UserData", Operation.HOLD, "user_data.*"),
            shape("Command", Operation.HOLD, command), shape("Movement", Operation.HOLD, ".*account_id|amount"),
            shape("Transfer", Operation.TRANSFER, ".*"), shape("Completion", Operation.RELEASE, "(?!whole).*"),
            shape("OfOriginal", Operation.REFUND, "(?!fees).*"), shape("OfAccount", Operation.FREEZE, "account_id"),
            shape("OfDate", Operation.DAY_CUT, "book_date"), shape("OfRule", Operation.SET_RULE, "rule"),
            shape("Subject", Operation.LOOKUP_NAME, ".*"), shape("OfOrder", Operation.LOOKUP_ORDER, ".*"),
            shape("OfStep", Operation.REFUND_ORDER, "(?!fees|by_channel|payees|includes_fees).*"));
        final Map<String, Shape> shapes = new LinkedHashMap<>();
        bases.forEach(base -> shapes.put(base.name(), base.extending(bases)));
        OPERATIONS.forEach(operation -> shapes.put(name(operation), shape(name(operation), operation, ".*").extending(bases)));
        shapes.put("OrderPayee", answer("OrderPayee", PayeeRecord.class));
        shapes.put("OrderEvent", answer("OrderEvent", OrderEvent.class));
        final List<Member> ofOrder = new ArrayList<>(answer("Order", OrderRecord.class).members());
        ofOrder.add(new Member("number", pick("str", "string"), false, "Number of the order, or of the step that was called."));
        ofOrder.add(new Member("scope", pick("str", "string"), false, Description.text(Field.SCOPE)));
        ofOrder
            .add(new Member("arrived", pick("bool", "boolean"), false, "Only as false: the number is cancelled, but no order has had it."));
        shapes.put("Order", new Shape("Order", ofOrder));
        final String alias = pick("%s = %s\n", "export type %s = %s;\n");
        return alias.formatted("AccountFlag", choice(flags(Operation.OPEN_ACCOUNT)))
            + alias.formatted("TransferFlag", choice(flags(Operation.HOLD))) + each(shapes.values(), "", this::declaration);
    }

    /** The members of an operation that match a pattern, without those that have no effect or are always declined. */
    private Shape shape(final String name, final Operation operation, final String pattern) {
        final List<Member> members = new ArrayList<>();
        for (final Field field : Fields.of(operation).and(Field.FLAGS).list()) {
            final boolean isUseless = (field == Field.DRY_RUN && operation.isRead()) || (field == Field.FLAGS && flags(operation).isEmpty())
                || (field == Field.TIMEOUT_S && operation == Operation.TRANSFER);
            if (!isUseless && field.text().matches(pattern)) {
                members.add(new Member(field == Field.FROM ? pick("from_", "from") : field.text(), type(operation, field),
                    isNeeded(operation, field), Description.text(field)));
            }
        }
        return new Shape(name, members);
    }

    /** The types also require the members without which the ledger declines a well-formed command. */
    private static boolean isNeeded(final Operation operation, final Field field) {
        final Fields fields = Fields.of(operation);
        return fields.requires(field) || switch (field) {
            case OWN_ACCOUNT_ID, HOLD_ID, ORIGINAL_ID -> true;
            case ID -> operation.isRead();
            case ACCOUNT_ID -> operation.layout() != Operation.Layout.NAME;
            case DEBIT_ACCOUNT_ID, CREDIT_ACCOUNT_ID, LEDGER, CODE -> fields.has(Field.ID) && !fields.has(Field.HOLD_ID);
            default -> false;
        };
    }

    private Shape answer(final String name, final Class<?> record) {
        return new Shape(name, Description.members(record).map(member -> new Member(snake(member.getName()), type(member),
            Description.isAlwaysShown(member), Description.text(member))).toList());
    }

    private String type(final Operation operation, final Field field) {
        return switch (field.type()) {
            case ID, DETAIL_ID -> "Id";
            case ACCOUNT, U63, U64, AMOUNT -> pick("int", "Integer");
            case U32, U16, ROWS -> pick("int", field == Field.VERSION ? "Integer" : "number");
            case IF_TRUE, IF_FALSE, TRUE_OR_FALSE, PAGE_SIDE -> pick("bool", "boolean");
            case TEXT, REFERENCE, RULE, NAME, SCOPE, CHANNEL_NUMBER -> pick("str", "string");
            case DATE -> pick("Union[str, date]", "string");
            case FEES -> list("Fee");
            case PARTIES -> list("Party");
            case METADATA -> pick("Dict[str, str]", "{[key: string]: string}");
            case FLAGS -> list(operation == Operation.OPEN_ACCOUNT ? "AccountFlag"
                : operation.layout() == Operation.Layout.TRANSFER ? pick("TransferFlag", "TransferFlag | string & {}")
                : choice(flags(operation)));
            default -> choice(Description.choices(field));
        };
    }

    private String type(final RecordComponent member) {
        return switch (member.getName()) {
            case "state", "kind" -> choice(Description.names(member.getType()));
            case "payer", "payee", "account", "channel" -> pick("int", "number | string");
            case "payers" -> list(pick("Party", "{account: number | string; amount: bigint}"));
            case "payees" -> list("OrderPayee");
            case "metadata" -> type(Operation.PAY_ORDER, Field.METADATA);
            case "feeReturned", "byChannel" -> pick("bool", "boolean");
            case "timeline" -> list("OrderEvent");
            case "bookDate" -> pick("Optional[str]", "string | null");
            default -> member.getType().isPrimitive() ? pick("int", member.getType() == long.class ? "bigint" : "number")
                : pick("str", "string");
        };
    }

    /** Calls travel together, so none can be linked. */
    private static List<String> flags(final Operation operation) {
        return Description.flags(operation).stream().filter(flag -> !flag.matches("linked|history")).toList();
    }

    private String declaration(final Shape shape) {
        final String bases = String.join(", ", shape.bases());
        if (this == NODE) {
            return "\nexport interface " + shape.name() + (bases.isEmpty() ? "" : " extends " + bases) + " {\n" + each(shape.members(), "",
                member -> (member.isRequired() ? "" : "    /** " + member.text() + " */\n") + "    " + member.name()
                    + (member.isRequired() ? ": " : "?: ") + member.type() + ";\n")
                + "}\n";
        }
        final String parents = bases.isEmpty() ? "TypedDict" : bases;
        if (shape.members(true).isEmpty() || shape.members(false).isEmpty()) {
            return typedDict(shape.name(), parents, shape.members());
        }
        return typedDict('_' + shape.name(), parents, shape.members(true))
            + typedDict(shape.name(), '_' + shape.name(), shape.members(false));
    }

    /** In Python 3.9, the members of one class are all required or all optional. */
    private static String typedDict(final String name, final String parents, final List<Member> members) {
        return "\n\nclass " + name + '(' + parents + (members.isEmpty() ? "):\n    pass\n" : members.get(0).isRequired() ? "):\n"
            : ", total=False):\n") + each(members, "",
                member -> "    " + member.name() + ": " + member.type() + '\n'
                    + (member.isRequired() ? "" : "    \"\"\"" + member.text() + "\"\"\"\n"));
    }

    private String choice(final List<String> values) {
        return wrapped(pick("Literal[" + quoted(values, ", ") + ']', quoted(values, " | ")), 8);
    }

    private String list(final String item) {
        return pick("List[" + item + ']', item.contains("|") ? '(' + item + ")[]" : item + "[]");
    }

    private String pick(final String python, final String node) {
        return this == PYTHON ? python : node;
    }
}
