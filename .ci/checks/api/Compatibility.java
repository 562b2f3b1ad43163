import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.filter.ClassFilter;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiField;
import japicmp.model.JApiMethod;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javassist.CtClass;
import javassist.CtField;
import javassist.CtMember;
import javassist.bytecode.ClassFile;
import javassist.bytecode.ConstPool;

/**
 * Compares the API of the last release with today's: the types by japicmp, the values of their constants, and the environment variables.
 * Each break is one line, as in breaks.txt.
 */
public final class Compatibility {
    /** japicmp counts these as breaks. The language does not, unless two interfaces have the same default method. */
    private static final Set<JApiCompatibilityChangeType> HARMLESS = Set.of(
        JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT, JApiCompatibilityChangeType.METHOD_NEW_DEFAULT);
    private static final String VARIABLE = "SUANPAN_[A-Z_]+|NO_COLOR";

    private final ApiPage page;
    private final Set<String> breaks = new TreeSet<>();

    private Compatibility(final ApiPage page) throws IOException {
        this.page = page;
    }

    /** Arguments: its directory, its jars, its libraries, today's jars, today's libraries. */
    public static void main(final String[] args) throws IOException {
        // The released page counts too, so that a type cannot leave the API by leaving the page.
        final Path page = Path.of("docs", "reference", "api.md");
        final Compatibility check = new Compatibility(new ApiPage(List.of(page, Path.of(args[0]).resolve(page))));
        check.compare(args[1], args[2], args[3], args[4]);
        final Set<String> variables = variables(Path.of(args[0]), args[1]);
        variables.removeAll(variables(Path.of(""), args[3]));
        variables.forEach(name -> check.breaks.add(name + " VARIABLE_REMOVED"));

        final List<String> allowed = Files.readAllLines(Path.of(".ci", "checks", "api", "breaks.txt")).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
        final List<String> faults = Stream.concat(
            check.breaks.stream().filter(found -> allowed.stream().noneMatch(line -> matches(line, found)))
                .map(found -> found + ": breaks programs. Undo it, or give its reason in breaks.txt"),
            allowed.stream().filter(line -> check.breaks.stream().noneMatch(found -> matches(line, found)))
                .map(line -> line + ": is no break; remove it from breaks.txt"))
            .toList();
        faults.forEach(System.out::println);
        System.exit(faults.isEmpty() ? 0 : 1);
    }

    private static boolean matches(final String line, final String found) {
        return found.matches(Pattern.quote(line).replace("*", "\\E.*\\Q"));
    }

    /** Finds the environment variables that the launcher of a build expands, and those that are a whole string in one of its classes. */
    private static Set<String> variables(final Path build, final String jars) throws IOException {
        final Set<String> names = new TreeSet<>();
        Pattern.compile("\\$\\{(" + VARIABLE + ")").matcher(Files.readString(build.resolve("suanpan"))).results()
            .forEach(name -> names.add(name.group(1)));
        for (final String path : jars.split(":", -1)) {
            try (ZipFile jar = new ZipFile(path)) {
                for (final ZipEntry entry : jar.stream().filter(each -> each.getName().endsWith(".class")).toList()) {
                    final DataInputStream bytes = new DataInputStream(new BufferedInputStream(jar.getInputStream(entry)));
                    final ConstPool pool = new ClassFile(bytes).getConstPool();
                    IntStream.range(1, pool.getSize()).filter(i -> pool.getTag(i) == ConstPool.CONST_String).mapToObj(pool::getStringInfo)
                        .filter(text -> text.matches(VARIABLE)).forEach(names::add);
                }
            }
        }
        return names;
    }

    private void compare(final String oldJars, final String oldLibraries, final String newJars, final String newLibraries) {
        final JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(List.of((oldJars + ":" + oldLibraries).split(":", -1)));
        options.setNewClassPath(List.of((newJars + ":" + newLibraries).split(":", -1)));
        options.getFilters().getIncludes().add((ClassFilter) this::isListed);
        final List<JApiClass> types = new JarArchiveComparator(options).compare(archives(oldJars), archives(newJars));
        if (types.stream().noneMatch(type -> type.getOldClass().isPresent())) {
            throw new IllegalStateException("the released jars have no type of the API: " + oldJars);
        }
        types.stream().filter(type -> type.getOldClass().filter(old -> Marks.isVisible(old.getModifiers())).isPresent())
            .forEach(this::collect);
    }

    private static List<JApiCmpArchive> archives(final String jars) {
        return Arrays.stream(jars.split(":", -1)).map(jar -> new JApiCmpArchive(new File(jar), "")).toList();
    }

    private boolean isListed(final CtClass type) {
        return page.isApi(type.getName()) || page.handles.containsKey(type.getName());
    }

    private void collect(final JApiClass type) {
        final String name = type.getFullyQualifiedName();
        if (!page.isApi(name)) {
            if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
                add(name, type);
            }
            type.getMethods().stream().filter(method -> page.handles.get(name).contains(method.getName()))
                .forEach(method -> add(name + "." + text(method), method));
            return;
        }
        add(name, type);
        add(name, type.getSuperclass());
        type.getInterfaces().stream().filter(each -> each.getChangeStatus() == JApiChangeStatus.REMOVED).forEach(each -> add(name, each));
        type.getConstructors().stream().filter(each -> wasApi(each.getOldConstructor()))
            .forEach(each -> add(name + text(each).substring(each.getName().length()), each));
        type.getMethods().stream().filter(each -> wasApi(each.getOldMethod())).forEach(each -> add(name + "." + text(each), each));
        type.getMethods().stream().filter(each -> wasApi(each.getOldMethod()) && isGone(type, each))
            .forEach(each -> breaks.add(name + "." + text(each) + " METHOD_REMOVED"));
        type.getFields().stream().filter(each -> wasApi(each.getOldFieldOptional()))
            .forEach(each -> add(name + "." + each.getName(), each));
        type.getFields().stream().filter(each -> wasApi(each.getOldFieldOptional()) && hasOtherValue(each))
            .forEach(each -> breaks.add(name + "." + each.getName() + " CONSTANT_CHANGED"));
    }

    /** The compiler copies the value of a constant into a program, and japicmp does not compare it. */
    private static boolean hasOtherValue(final JApiField field) {
        final Optional<Object> old = field.getOldFieldOptional().map(CtField::getConstantValue);
        return old.isPresent() && field.getNewFieldOptional().filter(now -> !old.get().equals(now.getConstantValue())).isPresent();
    }

    /** Whether a type neither declares nor inherits a method that it had. japicmp overlooks some that an internal interface declared. */
    private static boolean isGone(final JApiClass type, final JApiMethod method) {
        return method.getChangeStatus() == JApiChangeStatus.REMOVED && type.getNewClass().stream()
            .flatMap(now -> Arrays.stream(now.getMethods())).noneMatch(each -> each.getName().equals(method.getName())
                && each.getSignature().equals(method.getOldMethod().orElseThrow().getSignature()));
    }

    /** A new member counts too: an abstract one breaks the classes that implement its type. */
    private static boolean wasApi(final Optional<? extends CtMember> old) {
        return old.map(member -> Marks.isVisible(member.getModifiers()) && !member.hasAnnotation(Marks.INTERNAL)
            && !member.hasAnnotation(Marks.INTERNAL_FOR_JAVA_8)).orElse(true);
    }

    private static String text(final JApiBehavior method) {
        return method.getParameters().stream().map(parameter -> parameter.getType().replaceAll(".*\\.", ""))
            .collect(Collectors.joining(", ", method.getName() + "(", ")"));
    }

    private void add(final String place, final JApiCompatibility element) {
        element.getCompatibilityChanges().stream()
            .filter(change -> !(change.isBinaryCompatible() && change.isSourceCompatible()) && !HARMLESS.contains(change.getType()))
            .forEach(change -> breaks.add(place + " " + change.getType()));
    }
}
