package io.suanpan.benchmarks.released;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The part of a build's surface that needs no running node: verbs, options, settings, numbers and the layout of frames. */
final class Declarations {
    /** Setting without which a node does not check the others of a cluster. */
    static final String IN_A_CLUSTER = "cluster.members = [localhost]";

    private static final Pattern CHOICES = Pattern.compile("one of (.*): \\?");

    private Declarations() {}

    static Surface survey() throws IOException, ReflectiveOperationException, XMLStreamException {
        final Surface surface = new Surface();
        addVerb(surface, "suanpan", Build.commandLine());
        for (final String name : List.of("Operation", "ResultCode")) {
            addNumbers(surface, Build.find("engine.command." + name));
        }
        if (Build.find("access.Wire", "tcp.Wire") != null) { // without the TCP port, no program sees frames
            for (final String name : List.of("HoldStatus", "Reversed")) {
                addNumbers(surface, Build.find("engine.command." + name));
            }
            for (final String name : List.of("AccountFlags", "TransferFlags", "PageFlags")) {
                addConstants(surface, Build.find("engine.command." + name), value -> Integer.bitCount(value) == 1);
            }
            addConstants(surface, Build.find("access.Wire", "tcp.Wire"), value -> true);
            addConstants(surface, "Wire", Build.find("tcp.Greetings", "tcp.Wire"), value -> true);
            addFrames(surface);
        }
        for (final String name : List.of("node.cli.ExitCode", "replication.service.FaultHandler")) {
            addConstants(surface, Build.find(name), value -> true);
        }
        for (final String setting : defaults("io/suanpan/iso8583/defaults.conf")) {
            surface.add("settings of iso8583", setting.split(" ", 2)[0]);
        }
        return surface;
    }

    /** The constants of {@code RuleChange} up to a version of the rules, under their released names; empty = the build has no versions. */
    static List<String> ruleChanges(final int version) throws ReflectiveOperationException {
        final Class<?> type = Build.find("engine.command.RuleChange");
        final List<String> changes = new ArrayList<>();
        for (final Object change : type == null ? new Object[0] : type.getEnumConstants()) {
            final int since = (int) type.getMethod("since").invoke(change);
            if (since <= version) {
                changes.add(since + " " + change.toString().replace("LEGS_AND_FEES", "ORDERS"));
            }
        }
        return changes.stream().sorted().toList();
    }

    /** All settings of a node with their defaults, one on each line. */
    static List<String> settings() throws ReflectiveOperationException {
        for (final String place : List.of("io/suanpan/standalone/config/", "io/suanpan/node/config/")) {
            final List<String> settings = defaults(place + "reference.conf");
            if (!settings.isEmpty()) {
                return settings;
            }
        }
        return defaults("reference.conf");
    }

    /** Each word that a setting can have, as a line of a file. The build names them when it refuses another word. */
    static List<String> choices(final Path home) throws IOException, ReflectiveOperationException {
        final List<String> choices = new ArrayList<>();
        for (final String setting : settings()) {
            final String name = setting.split(" ", 2)[0];
            final Path file = Files.write(home.resolve("choice.conf"), List.of(IN_A_CLUSTER, name + " = \"?\""));
            final Matcher words = CHOICES.matcher(String.valueOf(Build.refusal(file)));
            if (words.find()) {
                List.of(words.group(1).split(", ", -1)).forEach(word -> choices.add(name + " = \"" + word + '"'));
            }
        }
        return choices;
    }

    /**
     * Reads a file of defaults; empty = the build has no such file. The library is called by name, because only the modules below
     * this one depend on it.
     */
    private static List<String> defaults(final String resource) throws ReflectiveOperationException {
        final String library = "com.typesafe.config.";
        final Object config = Class.forName(library + "ConfigFactory").getMethod("parseResources", String.class).invoke(null, resource);
        final Class<?> options = Class.forName(library + "ConfigRenderOptions");
        final Method render = Class.forName(library + "ConfigValue").getMethod("render", options);
        final List<String> settings = new ArrayList<>();
        for (final Object each : (Set<?>) Class.forName(library + "Config").getMethod("entrySet").invoke(config)) {
            final Map.Entry<?, ?> setting = (Map.Entry<?, ?>) each;
            settings.add(setting.getKey() + " = " + render.invoke(setting.getValue(), options.getMethod("concise").invoke(null)));
        }
        return settings.stream().sorted().toList();
    }

    private static void addVerb(final Surface surface, final String verb, final CommandLine line) {
        surface.add(verb, "verb");
        for (final ArgSpec argument : line.getCommandSpec().args()) {
            final List<String> names = argument instanceof OptionSpec option ? List.of(option.names())
                : List.of("argument" + ((PositionalParamSpec) argument).index().min());
            names.forEach(name -> addArgument(surface, verb, name, argument));
        }
        line.getSubcommands().forEach((name, below) -> addVerb(surface, verb + ' ' + name, below));
    }

    private static void addArgument(final Surface surface, final String verb, final String name, final ArgSpec argument) {
        if (argument.arity().min() == 0) {
            surface.add(verb, name);
        }
        if (argument.arity().max() > 0) {
            surface.add(verb, name + "=VALUE");
        }
        if (argument.isMultiValue()) {
            surface.add(verb, name + "=VALUE...");
        }
        if (argument.required() && argument.group() == null) {
            surface.add(verb, name + Surface.REQUIRED);
        }
        if (argument.completionCandidates() != null) {
            argument.completionCandidates().forEach(word -> surface.add(verb, name + '=' + word.toLowerCase(Locale.ROOT)));
        }
    }

    private static void addNumbers(final Surface surface, final Class<?> type) throws ReflectiveOperationException {
        for (final Object constant : type.getEnumConstants()) {
            surface.add(type.getSimpleName(), type.getMethod("text").invoke(constant) + "=" + type.getMethod("number").invoke(constant));
        }
    }

    /** Adds some integer constants of a class. Masks of several flags are not fixed: they grow with each new flag. */
    private static void addConstants(final Surface surface, final Class<?> type, final IntPredicate isFixed)
        throws IllegalAccessException {
        addConstants(surface, type.getSimpleName(), type, isFixed);
    }

    private static void addConstants(final Surface surface, final String subject, final Class<?> type, final IntPredicate isFixed)
        throws IllegalAccessException {
        for (final Field field : type.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers()) && field.getType() == int.class) {
                field.setAccessible(true);
                if (isFixed.test(field.getInt(null))) {
                    surface.add(subject, field.getName() + '=' + field.getInt(null));
                }
            }
        }
    }

    private static void addFrames(final Surface surface) throws IOException, XMLStreamException {
        try (InputStream schema = Declarations.class.getResourceAsStream("/io/suanpan/engine/suanpan-sbe.xml")) {
            final XMLStreamReader xml = XMLInputFactory.newDefaultFactory().createXMLStreamReader(schema);
            String frame = null;
            while (xml.hasNext()) {
                final String element = xml.next() == XMLStreamReader.START_ELEMENT ? xml.getLocalName() : "";
                if (element.equals("message")) {
                    frame = "frame " + xml.getAttributeValue(null, "name");
                    surface.add(frame, "id=" + xml.getAttributeValue(null, "id"));
                    surface.add(frame, "bytes=" + xml.getAttributeValue(null, "blockLength"));
                } else if (element.equals("field")) {
                    surface.add(frame, xml.getAttributeValue(null, "name") + ':' + xml.getAttributeValue(null, "type") + '@'
                        + xml.getAttributeValue(null, "offset"));
                }
            }
        }
    }
}
