package io.suanpan.engine.house;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.suanpan.engine.settings.Context;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Architecture rules of one module. Each module has a {@code HouseTest} that names what the module may use. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class HouseRules {
    /** Libraries that exactly one module may use. */
    private static final List<String> GUARDED = List.of("net.openhft..", "io.aeron..", "org.rocksdb..",
        "io.netty..", "org.apache.kafka..", "org.apache.seata..", "io.seata..");

    private static final List<String> MAY_GUESS_FILES = List.of("io.suanpan.benchmarks");

    private final String root;
    private final String[] allowed;
    private final JavaClasses classes;

    /**
     * Creates the rules of a module.
     *
     * @param module name of its root package below {@code io.suanpan}
     * @param allowed package patterns of the other modules and guarded libraries that it may use
     */
    protected HouseRules(final String module, final String... allowed) {
        root = "io.suanpan." + module;
        this.allowed = Stream.concat(Stream.of(root + ".."), Stream.of(allowed)).toArray(String[]::new);
        classes = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("jmh_generated") && !location.contains("-tests.jar"))
            .importPackages(root);
    }

    @Test
    void shouldUseOnlyAllowedModulesAndLibraries() {
        final String[] guarded = Stream.concat(Stream.of("io.suanpan.."), GUARDED.stream()).toArray(String[]::new);
        noClasses().should().dependOnClassesThat(resideInAnyPackage(guarded).and(DescribedPredicate.not(resideInAnyPackage(allowed))))
            .check(classes);
    }

    @Test
    void shouldHaveNoPackageCycles() {
        slices().matching("io.suanpan.(**)").should().beFreeOfCycles().check(classes);
    }

    @Test
    void shouldReadNoPrivateStateOfTheJdkOrALibrary() {
        requireNoUse("(sun|jdk.internal)[.].*|org.agrona.Unsafe(Api|Access)[.].*|java.lang.Class.getDeclaredField.*|.*privateLookupIn.*");
    }

    @Test
    void shouldNotDependOnTheMachinesLocale() {
        requireNoUse("java.lang.String.(formatted.*|(toLowerCase|toUpperCase|getBytes)[(][)])|.*(Locale.getDefault|defaultCharset).*"
            + "|java.(lang.String|io.Print.*).(format|printf)[(]java.lang.String.*|.*[.]ofPattern[(]java.lang.String[)]");
    }

    /** These methods answer "no" when a disk fails. {@code FileLookup} tells the two apart. */
    @Test
    void shouldNotTakeAFailedLookForAMissingFile() {
        if (!MAY_GUESS_FILES.contains(root)) {
            requireNoUse(
                "java.nio.file.Files.(exists|notExists|isDirectory|isRegularFile)[(].*|java.io.File.(exists|isDirectory|isFile)[(].*");
        }
    }

    /** Fails when a package uses another one of its module than those that are named. Names are below the root package. */
    protected final void requireSeesOnly(final String room, final String... seen) {
        final String[] visible = Stream.concat(Stream.of(room), Stream.of(seen)).map(name -> root + '.' + name).toArray(String[]::new);
        noClasses().that().resideInAPackage(visible[0]).should()
            .dependOnClassesThat(resideInAPackage(root + "..").and(DescribedPredicate.not(resideInAnyPackage(visible)))).check(classes);
    }

    /** Fails when other packages than the named ones use a pattern of packages. Names are below the root package. */
    protected final void requireUsedOnlyBy(final String used, final String... users) {
        noClasses().that().resideOutsideOfPackages(Stream.of(users).map(name -> root + '.' + name).toArray(String[]::new))
            .should().dependOnClassesThat().resideInAPackage(used).check(classes);
    }

    /** Fails when a package, or one below it other than the owner, uses some members. Names are below the root package. */
    protected final void requireOnlyOwnerUses(final String members, final String room, final String owner) {
        noClasses().that().resideInAPackage(root + '.' + room + "..").and().resideOutsideOfPackage(root + '.' + owner).should()
            .accessTargetWhere(DescribedPredicate.describe(members, access -> access.getTarget().getFullName().matches(members)))
            .check(classes);
    }

    /** For a module of background work, which would starve on a busy host if it yielded at each step. */
    protected final void requireCourtesyInsteadOfYield() {
        requireNoUse("java.lang.Thread.yield.*");
    }

    private void requireNoUse(final String members) {
        final Predicate<String> isRefused = Pattern.compile(members).asMatchPredicate();
        noClasses().should()
            .accessTargetWhere(DescribedPredicate.describe(members, access -> isRefused.test(access.getTarget().getFullName())))
            .check(classes);
    }

    /** Fails when a library has another version than the one whose internals some code relies on. */
    protected static void requireVersion(final Class<?> ofLibrary, final String jar, final String reliance) {
        final String found = ofLibrary.getProtectionDomain().getCodeSource().getLocation().getPath();
        assertTrue(found.endsWith('/' + jar), () -> found + " is not " + jar + ". " + reliance
            + ". Compare them with the new version's source, run this module's campaigns, and then name that version here");
    }

    /** No later change may reach the settings that a component works with. */
    @Test
    void shouldConcludeContextsAsCopies() throws ReflectiveOperationException {
        classes().that().haveSimpleNameEndingWith("Context").should().beAssignableTo(Context.class).allowEmptyShould(true).check(classes);
        for (final JavaClass type : classes) {
            if (type.isAssignableTo(Context.class) && !type.getModifiers().contains(JavaModifier.ABSTRACT)) {
                final Context<?> context = (Context<?>) type.reflect().getConstructor().newInstance();
                requireSeparate(context, context.conclude());
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // a copy is equal, but not the same
    private static void requireSeparate(final Context<?> context, final Context<?> concluded) throws IllegalAccessException {
        for (final Field field : Stream.<Class<?>>iterate(context.getClass(), type -> type != Context.class, Class::getSuperclass)
            .flatMap(type -> Stream.of(type.getDeclaredFields())).toList()) {
            field.setAccessible(true);
            final Object value = field.get(concluded);
            final boolean canChange = value instanceof Context || value instanceof ArrayList || value instanceof HashMap
                || value instanceof TreeMap;
            assertTrue(!canChange || value != field.get(context), () -> "a concluded context shares " + field + " with its caller's");
        }
    }

    /** The root package of a module is its API. Its sub-packages must not use it. */
    @Test
    void shouldNotUseTheRootPackageFromBehindIt() {
        noClasses().that().resideInAPackage(root + ".*..")
            .should().dependOnClassesThat(resideInAPackage(root))
            .allowEmptyShould(true)
            .check(classes);
    }
}
