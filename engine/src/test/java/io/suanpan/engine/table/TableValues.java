package io.suanpan.engine.table;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.ChannelNumber;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FeeBand;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderTerms;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.command.Rounding;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.books.IdTime;
import io.suanpan.engine.wire.OrderFrames;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Values as tables write them, by the type of the record component that they stand for.
 *
 * <p>Numbers: decimal, {@code max} (2^63-1), {@code max-N}, {@code 2^63} (the first account id that is out of range),
 * {@code all}. Ids: a number, a UUID, {@code MAX} (all ones), {@code v7:MS:N} (a UUIDv7 of that millisecond).
 * {@code entry@A@2} is the id that follows from an operation, a reference and an attempt; {@code ID.3} that of leg 3.
 * Fees are joined by commas: ACCOUNT/PPM, then any of /fixed:N /min:N /max:N /of:N /from:N:PPM /ROUNDING /on_top /kept /cover:N.
 * An order is [SCOPE:]NUMBER[/STEP], then any of ,attempt:N ,fee:N ,payer:ACCOUNT:N ,payee:ACCOUNT:N and ,KEY:VALUE of its metadata.
 * Flags: names joined by {@code |}, or {@code none}. Book dates: {@code 2026-11-24}, {@code now}, or an epoch day.
 */
final class TableValues {
    private static final String LEFT_OUT = "_";

    private TableValues() {}

    static boolean isLeftOut(final String text) {
        return text == null || text.equals(LEFT_OUT);
    }

    /** Reads a value of a command, or of the record that an operation makes. */
    static Object parse(final RecordComponent component, final String text, final Operation operation) {
        final Class<?> type = component.getType();
        if (component.getName().equals("flags")) {
            return isLeftOut(text) ? 0 : flags(text, operation);
        }
        if (component.getName().equals("bookDate")) {
            return isLeftOut(text) ? 0 : bookDate(text);
        }
        if (type == Id128.class) {
            return isLeftOut(text) ? Id128.ZERO : id(text);
        }
        if (type == Long.class) {
            return text.equals("none") ? null : number(text);
        }
        if (type == long.class) {
            return isLeftOut(text) ? 0L : number(text);
        }
        if (type == int.class) {
            return isLeftOut(text) ? 0 : Integer.parseUnsignedInt(text);
        }
        if (type == String.class) {
            return isLeftOut(text) ? "" : text;
        }
        if (type == List.class) {
            return isLeftOut(text) ? List.of() : Arrays.stream(text.split(",", -1)).map(TableValues::fee).toList();
        }
        if (type == Names.class) {
            return isLeftOut(text) ? null : names(text.split(":", -1));
        }
        if (type == OrderTerms.class) {
            return isLeftOut(text) ? null : terms(text.split(",", -1));
        }
        if (type == TableRows.class) {
            return TableRows.NONE; // only operators enlarge tables
        }
        if (type.isEnum()) {
            return named(type, text);
        }
        throw new IllegalArgumentException("no column can be a " + type + ": " + component.getName());
    }

    private static Fee fee(final String text) {
        final String[] parts = text.split("/", -1);
        Fee fee = Fee.to(number(parts[0]), 2).withRatePpm(Integer.parseInt(parts[1]));
        for (final String part : Arrays.asList(parts).subList(2, parts.length)) {
            final String[] words = part.split(":", -1);
            fee = switch (words[0]) {
                case "fixed" -> fee.withFixed(number(words[1]));
                case "min" -> fee.withMin(number(words[1]));
                case "max" -> fee.withMax(number(words[1]));
                case "of" -> fee.asShareOf(Integer.parseInt(words[1]));
                case "on_top" -> fee.paidOnTop();
                case "kept" -> fee.keptAtRefunds();
                case "cover" -> fee.withCover(number(words[1]));
                case "from" -> fee.withBands(Stream.concat(fee.bands().stream(),
                    Stream.of(new FeeBand(number(words[1]), 0, Integer.parseInt(words[2]), 0, 0))).toList());
                default -> fee.withRounding(Rounding.valueOf(part.toUpperCase(Locale.ROOT)));
            };
        }
        return fee;
    }

    private static OrderTerms terms(final String[] parts) {
        final Map<String, List<Party>> sides = Map.of("payer", new ArrayList<>(), "payee", new ArrayList<>());
        final Map<String, String> values = new HashMap<>(Map.of("attempt", "0", "fee", "0", "to", "0"));
        for (final String part : Arrays.asList(parts).subList(1, parts.length)) {
            final String[] words = part.split(":", -1);
            if (sides.containsKey(words[0])) {
                sides.get(words[0]).add(new Party(number(words[1]), number(words[2])));
            } else {
                values.put(words[0], words[1]);
            }
        }
        final String[] name = ((parts[0].contains(":") ? "" : ":") + parts[0] + "/").split("[:/]", -1);
        return new OrderTerms(name[0], name[1], name[2], Integer.parseInt(values.remove("attempt")), sides.get("payer"), sides.get("payee"),
            number(values.remove("fee")), without(values, "to"), number(values.get("to")), ChannelNumber.NONE);
    }

    /** Subject and number, then {@code name} or {@code owner} and the text: {@code account:1:owner:Li}. */
    private static Names names(final String[] parts) {
        final Names subject = new Names(Names.Subject.valueOf(parts[0].toUpperCase(Locale.ROOT)), number(parts[1]), null, null);
        return parts.length == 2 ? subject : parts[2].equals("name") ? subject.withName(parts[3]) : subject.withOwner(parts[3]);
    }

    private static Object named(final Class<?> type, final String text) {
        final String name = text.toUpperCase(Locale.ROOT);
        if (name.equals("NONE")) {
            return null;
        }
        return type == Operation.class ? Operation.valueOf(name)
            : type == HoldStatus.class ? HoldStatus.valueOf(name)
            : type == ResultCode.class ? ResultCode.valueOf(name)
            : Reversed.valueOf(name);
    }

    static long number(final String text) {
        if (text.equals("all")) {
            return CommandFrame.ALL;
        }
        if (text.equals("2^63")) {
            return Long.MIN_VALUE;
        }
        if (text.equals("max")) {
            return Long.MAX_VALUE;
        }
        return text.startsWith("max-")
            ? Long.MAX_VALUE - Long.parseLong(text.substring("max-".length()))
            : Long.parseLong(text.replace("_", ""));
    }

    static Id128 id(final String text) {
        if (text.indexOf('.') > 0) {
            return LegIds.leg(id(text.substring(0, text.indexOf('.'))), Integer.parseInt(text.substring(text.indexOf('.') + 1)));
        }
        if (text.indexOf('@') > 0) {
            final String[] parts = text.split("@", -1);
            return ReferenceIds.id(parts[0], parts[1], Integer.parseInt(parts[2]));
        }
        if (text.equals("MAX")) {
            return Id128.MAX;
        }
        if (text.startsWith("v7:")) {
            final int colon = text.lastIndexOf(':');
            final long ms = Long.parseLong(text.substring("v7:".length(), colon));
            return new Id128(ms << 16 | 0x7000, Long.parseLong(text.substring(colon + 1)));
        }
        return text.indexOf('-', 1) > 0 && !text.startsWith("max") ? Id128.of(UUID.fromString(text)) : Id128.of(number(text));
    }

    private static int bookDate(final String text) {
        if (text.equals("now")) {
            return 0;
        }
        return text.indexOf('-', 1) > 0 ? (int) LocalDate.parse(text).toEpochDay() : Integer.parseInt(text);
    }

    private static int flags(final String text, final Operation operation) {
        if (text.equals("none")) {
            return 0;
        }
        final Class<?> flags = switch (operation.layout()) {
            case ORDER -> OrderFrames.class;
            case ACCOUNT -> AccountFlags.class;
            case TRANSFER, LOOKUP, RECORD, SIZES, REFERENCE, RULE, NAME -> TransferFlags.class;
            case BOOK -> PageFlags.class;
        };
        return Arrays.stream(text.split("\\|"))
            .mapToInt(name -> flag(name, name.matches("dry_run|linked|not_final") ? TransferFlags.class : flags)).sum();
    }

    private static int flag(final String name, final Class<?> flags) {
        try {
            final Field field = flags.getField(name.toUpperCase(Locale.ROOT));
            return field.getInt(null);
        } catch (final ReflectiveOperationException e) {
            throw new IllegalArgumentException("no such flag: " + name, e);
        }
    }

    /** Sets a setting of a context. */
    static void configure(final LedgerContext context, final String name, final String value) {
        final Method setting = Arrays.stream(LedgerContext.class.getMethods())
            .filter(method -> method.getName().equals(name) && method.getParameterCount() == 1)
            .findFirst().orElseThrow(() -> new IllegalArgumentException("no such setting: " + name));
        final Class<?> type = setting.getParameterTypes()[0];
        final Object parsed = type == int.class ? Integer.valueOf(value)
            : type == long.class ? Long.valueOf(value)
            : IdTime.valueOf(value.toUpperCase(Locale.ROOT));
        try {
            setting.invoke(context, parsed);
        } catch (final ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot be set: " + name + "=" + value, e);
        }
    }

    private static Map<String, String> without(final Map<String, String> values, final String name) {
        final Map<String, String> others = new HashMap<>(values);
        others.remove(name);
        return others;
    }
}
