package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Copy of this module and its tests, in which a piece of one class's source is replaced. */
final class Mutant extends ClassLoader {
    private static final String MODULE = "io.suanpan.backoffice.";

    private final Path classes;

    /** Compiles the changed class, such as {@code reconcile/Matcher}, into a directory. */
    Mutant(final Path classes, final String name, final String piece, final String replacement) throws IOException {
        super(Mutant.class.getClassLoader());
        this.classes = classes;
        final Path original = Path.of("src/main/java", MODULE.replace('.', '/'), name + ".java");
        final String source = Files.readString(original);
        assertTrue(source.contains(piece), () -> name + " no longer has " + piece);
        final Path changed = Files.writeString(classes.resolve(original.getFileName()), source.replace(piece, replacement));
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-encoding", "UTF-8", "-cp",
            System.getProperty("java.class.path"), "-d", classes.toString(), changed.toString()));
    }

    /** Calls the copy of a static method. Its parameters and its result must be of classes from outside this module. */
    Object call(final Class<?> owner, final String name, final Object... arguments) throws ReflectiveOperationException {
        final Method method = Stream.of(loadClass(owner.getName()).getDeclaredMethods()).filter(each -> each.getName().equals(name))
            .findAny().orElseThrow();
        method.setAccessible(true);
        return method.invoke(null, arguments);
    }

    @Override
    protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(MODULE)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            final Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }

    @Override
    protected Class<?> findClass(final String name) throws ClassNotFoundException {
        final String file = name.replace('.', '/') + ".class";
        try (InputStream in = Files.exists(classes.resolve(file)) ? Files.newInputStream(classes.resolve(file))
            : getParent().getResourceAsStream(file)) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            final byte[] bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (final IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
