package io.suanpan.engine.generator;

import static io.suanpan.engine.generator.Description.OPERATIONS;
import static io.suanpan.engine.generator.Source.each;
import static io.suanpan.engine.generator.Source.quoted;
import static io.suanpan.engine.generator.Source.wrapped;

import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.Flag;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.PayeeRecord;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.generator.Shape.Member;
import io.suanpan.engine.wire.OrderFrames;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Generates the schemas of {@code openapi.json} from {@code Command} to the end, and the member {@code op} of each result. */
final class OpenApiParts {
    private static final String SCHEMAS = "#/components/schemas/";
    private static final String NEXT = ",\n";

    private OpenApiParts() {}

    static Source all() {
        Source api = Source.read("gateway-adapter/http/src/main/resources/io/suanpan/http/openapi.json");
        for (final Map.Entry<String, List<Operation>> result : grouped(OpenApiParts::result).entrySet()) {
            api = api.replace("(?s)\"" + result.getKey() + "\": \\{.*?\"op\": \\{(.*?)}", op(result.getValue()).type());
        }
        final List<Shape> bases = new ArrayList<>(List.of(shape("UserData", Operation.HOLD, "user_data.*"),
            shape("Identity", Operation.HOLD, "id|reference|attempt|previous_id|user_data.*|dry_run"),
            shape("Accounts", Operation.HOLD, ".*account_id|ledger|code"),
            shape("NameSubject", Operation.LOOKUP_NAME, "(?!dry_run|flags).*")));
        final List<String> schemas = new ArrayList<>(
            List.of(union("Command", OpenApiParts::name, "Entry"), union("Result", OpenApiParts::result, "EntryResult")));
        bases.forEach(base -> schemas.add(object(base.extending(bases))));
        grouped(OpenApiParts::name).values().forEach(operations -> schemas.add(command(operations, bases)));
        schemas.add(object(answer("Order", OrderRecord.class)));
        schemas.add(object(answer("OrderPayee", PayeeRecord.class)));
        schemas.add(object(answer("OrderEvent", OrderEvent.class)));
        schemas.add(block("Flag", List.of(wrapped(choice(Description.names(Flag.class)), 2))));
        schemas.add(block("ResultCode", List.of("\"description\": \"`ok`: done now. `exists`: done before. All others: not done now\"",
            wrapped(choice(Description.names(ResultCode.class)), 2))));
        return api.replace("(?s)\n(      \"Command\": \\{.*\n)    }\n  }\n}", String.join(NEXT, schemas).indent(6));
    }

    /** Name of a command's schema. The cases are released names. */
    private static String name(final Operation operation) {
        return switch (operation) {
            case TRANSFER -> "MakeTransfer";
            case UNFREEZE -> "Freeze";
            case LOOKUP_ACCOUNT, LOOKUP_TRANSFER -> "Lookup";
            case ACCOUNT_TRANSFERS, ACCOUNT_BALANCES -> "ReadStatement";
            case BALANCES_AT, TRIAL_BALANCE -> Source.camel("Read_" + operation.text());
            default -> Source.camel('_' + operation.text());
        };
    }

    private static String result(final Operation operation) {
        return switch (operation.layout()) {
            case TRANSFER -> "PostingResult";
            case RULE -> "RuleResult";
            case NAME -> "NameResult";
            case ORDER -> operation == Operation.FIND_ORDER ? "FindOrderResult" : "OrderResult";
            default -> operation.isRead() ? Source.camel('_' + operation.text().replaceFirst("^(lookup|account)_", "") + "Result")
                : "ChangeResult";
        };
    }

    private static Map<String, List<Operation>> grouped(final Function<Operation, String> schema) {
        return OPERATIONS.stream().collect(Collectors.groupingBy(schema, LinkedHashMap::new, Collectors.toList()));
    }

    private static String union(final String name, final Function<Operation, String> schema, final String ofEntry) {
        final Map<String, String> mapping = new LinkedHashMap<>(Map.of("entry", ofEntry));
        OPERATIONS.forEach(operation -> mapping.put(operation.text(), schema.apply(operation)));
        return block(name, List.of(
            "\"oneOf\": [\n" + each(mapping.values().stream().distinct().toList(), NEXT, one -> "  {" + ref(one) + '}') + "\n]",
            block("discriminator", List.of("\"propertyName\": \"op\"",
                block("mapping", mapping.keySet().stream().map(op -> quoted(List.of(op, SCHEMAS + mapping.get(op)), ": ")).toList())))));
    }

    /** A call that changes an order also has the body of its route: all members that the path does not give. */
    private static String command(final List<Operation> operations, final List<Shape> bases) {
        final Operation operation = operations.get(operations.size() - 1);
        final boolean hasBody = operation.layout() == Operation.Layout.ORDER && !operation.isRead();
        final boolean hasNewNumber = Fields.of(operation).list().contains(Field.ORDER_ATTEMPT)
            || operation == Operation.REVERSE_ORDER || operation == Operation.RELEASE_ORDER;
        final Shape body = shape(name(operation) + "Body", operation, hasNewNumber ? "(?!order_number|flags).*" : "(?!.*number|flags).*");
        final List<Member> members = new ArrayList<>(List.of(op(operations)));
        members.addAll(shape("", operation, ".*").members());
        final Source examples = Source.read("engine/src/test/resources/io/suanpan/engine/generator/examples.ndjson");
        return (hasBody ? object(body) + NEXT : "") + object(new Shape(name(operation), members).extending(hasBody ? List.of(body) : bases),
            "\"description\": \"" + each(operations, " ", one -> (operations.size() > 1 ? one.text() + ": " : "") + Description.text(one))
                + '"',
            "\"unevaluatedProperties\": false",
            "\"examples\": [" + each(operations, ", ", one -> examples.find(".*\"op\": \"" + one.text() + "\".*").group()) + ']');
    }

    private static Member op(final List<Operation> operations) {
        return new Member("op", choice(operations.stream().map(Operation::text).toList()), true, Description.text(Field.OP));
    }

    private static Shape shape(final String name, final Operation operation, final String pattern) {
        final Fields fields = Fields.of(operation).and(Field.FLAGS);
        return new Shape(name, fields.list().stream().filter(field -> field.text().matches(pattern))
            .map(field -> new Member(field.text(), type(operation, field), fields.requires(field), Description.text(field))).toList());
    }

    /** A result has the members of an order only if there is one, so none of them is required. */
    private static Shape answer(final String name, final Class<?> record) {
        return new Shape(name,
            Description.members(record).map(member -> new Member(Source.snake(member.getName()), type(member),
                record != OrderRecord.class && Description.isAlwaysShown(member), Description.text(member))).toList());
    }

    private static String type(final Operation operation, final Field field) {
        final boolean isPositive = field.text().matches("paye[re]|channel") || field == Field.WON_AMOUNT
            || field == Field.CANCELLED_AMOUNT || (field == Field.AMOUNT && Operations.takesBack(operation));
        return switch (field.type()) {
            case ID, DETAIL_ID, ACCOUNT -> ref("Id");
            case U63, AMOUNT, ROWS -> ref("Uint63") + (isPositive ? ", \"minimum\": 1" : "");
            case U64 -> ref("Uint64");
            case U32 -> ref("Uint32") + (field == Field.ATTEMPT ? ", \"minimum\": 1" : "");
            case U16 -> ref("Uint16") + (operation.layout() == Operation.Layout.ORDER ? ", \"minimum\": 1" : "")
                + (field.offset() == OrderFrames.ATTEMPT && operation.layout() == Operation.Layout.ORDER
                    ? ", \"maximum\": " + OrderFrames.MOST_ATTEMPTS : "");
            case IF_TRUE, IF_FALSE, TRUE_OR_FALSE, PAGE_SIDE -> "\"type\": \"boolean\"";
            case DATE -> ref("Date");
            case TEXT -> ref("Next");
            case REFERENCE -> ref("Reference");
            case RULE -> ref("RuleName");
            case NAME -> ref("Label");
            case SCOPE -> ref("Scope");
            case CHANNEL_NUMBER -> ref("ChannelNumber");
            case METADATA -> ref("Metadata");
            case FEES -> array(ref("Fee")) + ", \"maxItems\": " + Fee.MAX_FEES;
            case PARTIES -> ref(field == Field.PAYERS ? "Parties" : "Payees");
            // OpenAPI Generator's Java client does not compile with a set of an unnamed enum.
            case FLAGS -> array(ref("Flag") + ", \"pattern\": \"^(" + String.join("|", Description.flags(operation)) + ")$\"")
                + ", \"uniqueItems\": true";
            default -> choice(Description.choices(field));
        };
    }

    private static String type(final RecordComponent member) {
        return switch (member.getType().getSimpleName()) {
            case "long" -> ref("Figure");
            case "int" -> member.getName().equals("bookDate") ? "\"type\": [\"string\", \"null\"], \"format\": \"date\""
                : "\"type\": \"integer\", \"format\": \"int64\"";
            case "boolean" -> "\"type\": \"boolean\"";
            case "String" -> "\"type\": \"string\"";
            case "Id128" -> ref("IdText");
            case "ResultCode" -> ref("ResultCode");
            case "Map" -> ref("Metadata");
            case "List" -> array(
                ref(member.getName().equals("payees") ? "OrderPayee" : member.getGenericType().getTypeName().replaceAll(".*\\.|>", "")));
            default -> choice(Description.names(member.getType()));
        };
    }

    private static String object(final Shape shape, final String... keywords) {
        final List<String> lines = new ArrayList<>(List.of(keywords));
        lines.add("\"type\": \"object\"" + (shape.members(true).isEmpty() ? ""
            : ", \"required\": [" + quoted(shape.members(true).stream().map(Member::name).toList(), ", ") + ']'));
        if (!shape.bases().isEmpty()) {
            lines.add("\"allOf\": [" + each(shape.bases(), ", ", base -> '{' + ref(base) + '}') + ']');
        }
        lines.add(block("properties", shape.members().stream()
            .map(member -> '"' + member.name() + "\": {" + member.type() + ", \"description\": \"" + member.text() + "\"}").toList()));
        return block(shape.name(), lines);
    }

    private static String block(final String name, final List<String> members) {
        return '"' + name + "\": {\n" + String.join(NEXT, members).indent(2) + '}';
    }

    private static String choice(final List<String> values) {
        return "\"type\": \"string\", \"enum\": [" + quoted(values, ", ") + ']';
    }

    private static String array(final String item) {
        return "\"type\": \"array\", \"items\": {" + item + '}';
    }

    private static String ref(final String schema) {
        return "\"$ref\": \"" + SCHEMAS + schema + '"';
    }
}
