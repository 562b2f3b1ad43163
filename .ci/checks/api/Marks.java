import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.ClassPool;
import javassist.CtBehavior;
import javassist.CtClass;
import javassist.CtMember;
import javassist.Modifier;
import javassist.NotFoundException;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.AnnotationsAttribute;
import javassist.bytecode.ExceptionsAttribute;
import javassist.bytecode.annotation.Annotation;
import javassist.bytecode.annotation.ArrayMemberValue;
import javassist.bytecode.annotation.StringMemberValue;

/** Compares today's jars with the page: each public type is API or marked, and the API's signatures have only listed types. */
public final class Marks {
    static final String INTERNAL = "io.suanpan.engine.api.Internal";
    static final String INTERNAL_FOR_JAVA_8 = "io.suanpan.client.api.Internal";
    private static final Pattern OWN_TYPE = Pattern.compile("io[./]suanpan[\\w./$]+");

    private final ApiPage page;
    private final Map<String, CtClass> classes = new TreeMap<>();
    private final Set<String> faults = new TreeSet<>();

    private Marks(final ApiPage page, final String jars) throws IOException, NotFoundException {
        this.page = page;
        final ClassPool pool = new ClassPool(true);
        pool.appendPathList(jars);
        for (final String jar : jars.split(":", -1)) {
            try (JarFile file = new JarFile(jar)) {
                for (final String entry : file.stream().map(JarEntry::getName).toList()) {
                    if (entry.endsWith(".class") && !entry.contains("/jmh_generated/")) {
                        final String name = entry.substring(0, entry.lastIndexOf('.')).replace('/', '.');
                        classes.put(name, pool.get(name));
                    }
                }
            }
        }
    }

    /** Arguments: the page, and today's jars as a class path. */
    public static void main(final String[] args) throws IOException, NotFoundException {
        final Marks marks = new Marks(new ApiPage(List.of(Path.of(args[0]))), args[1]);
        marks.checkPage();
        marks.checkPackages();
        marks.checkSignatures();
        marks.faults.forEach(System.out::println);
        System.exit(marks.faults.isEmpty() ? 0 : 1);
    }

    private void checkPage() {
        Stream.concat(page.types.stream(), page.handles.keySet().stream())
            .filter(type -> !classes.containsKey(type) || !isVisible(classes.get(type).getModifiers()))
            .forEach(type -> faults.add("docs/reference/api.md names " + type + ", which is no public type"));
        page.packages.stream().filter(name -> classes.keySet().stream().noneMatch(type -> ApiPage.packageOf(type).equals(name)))
            .forEach(name -> faults.add("docs/reference/api.md names the package " + name + ", which has no types"));
        page.handles.forEach((type, methods) -> methods.stream()
            .filter(method -> classes.containsKey(type) && members(classes.get(type)).noneMatch(each -> each.getName().equals(method)))
            .forEach(method -> faults.add("docs/reference/api.md names " + type + "." + method + ", which is no public method")));
    }

    private void checkPackages() {
        classes.values().stream().filter(type -> isVisible(type.getModifiers()) && !type.getName().contains("$"))
            .collect(Collectors.groupingBy(CtClass::getPackageName))
            .forEach((name, types) -> {
                final List<String> api = types.stream().map(CtClass::getName).filter(page::isApi).toList();
                final String wanted = api.size() == types.size() ? "no @Internal" : mark(api.stream());
                final String found = markOf(classes.get(name + ".package-info"));
                if (!wanted.equals(found)) {
                    faults.add("package-info.java of " + name + " has " + found + ". By docs/reference/api.md it needs " + wanted
                        + " before the line 'package' (import " + INTERNAL + ")");
                }
            });
    }

    private static String markOf(final CtClass packageInfo) {
        final AnnotationsAttribute annotations = packageInfo == null ? null
            : (AnnotationsAttribute) packageInfo.getClassFile2().getAttribute(AnnotationsAttribute.invisibleTag);
        final Annotation internal = annotations == null ? null
            : Stream.of(INTERNAL, INTERNAL_FOR_JAVA_8).map(annotations::getAnnotation).filter(Objects::nonNull).findFirst().orElse(null);
        if (internal == null) {
            return "no @Internal";
        }
        return mark(internal.getMemberValue("except") instanceof ArrayMemberValue except
            ? Arrays.stream(except.getValue()).map(type -> ((StringMemberValue) type).getValue()) : Stream.empty());
    }

    private static String mark(final Stream<String> api) {
        final String except = api.map(type -> "\"" + type.substring(type.lastIndexOf('.') + 1) + "\"").sorted()
            .collect(Collectors.joining(", "));
        return except.isEmpty() ? "@Internal" : "@Internal(except = {" + except + "})";
    }

    private void checkSignatures() {
        classes.forEach((name, type) -> {
            final boolean isApi = page.isApi(name) && isVisible(type.getModifiers());
            if (isApi) {
                checkSignature(name, type.getClassFile2().getSuperclass() + " "
                    + String.join(" ", type.getClassFile2().getInterfaces()) + " " + type.getGenericSignature());
            }
            members(type).filter(member -> isApi || page.handles.getOrDefault(name, Set.of()).contains(member.getName()))
                .forEach(member -> checkSignature(name + "." + member.getName(), signatureOf(member)));
        });
    }

    private void checkSignature(final String place, final String signature) {
        OWN_TYPE.matcher(signature).results().map(match -> match.group().replace('/', '.'))
            .filter(type -> !page.isApi(type) && !page.handles.containsKey(type))
            .forEach(type -> faults.add(place + " exposes " + type
                + ". Add it to a table of docs/reference/api.md, or make the member @Internal"));
    }

    private static String signatureOf(final CtMember member) {
        final ExceptionsAttribute thrown = member instanceof CtBehavior method ? method.getMethodInfo2().getExceptionsAttribute() : null;
        return member.getSignature() + " " + member.getGenericSignature() + (thrown == null ? "" : Arrays.toString(thrown.getExceptions()));
    }

    private static Stream<CtMember> members(final CtClass type) {
        final List<CtMember> members = new ArrayList<>(List.of(type.getDeclaredBehaviors()));
        members.addAll(List.of(type.getDeclaredFields()));
        return members.stream().filter(member -> isVisible(member.getModifiers()) && (member.getModifiers() & AccessFlag.SYNTHETIC) == 0
            && !member.hasAnnotation(INTERNAL) && !member.hasAnnotation(INTERNAL_FOR_JAVA_8));
    }

    static boolean isVisible(final int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }
}
