package io.suanpan.engine.host;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.util.List;

/**
 * Tests the free stack of an application's thread, so that it cannot overflow halfway through the ring or the ledger. Thread-safe;
 * allocates nothing.
 *
 * <p>A probe is an empty method with thousands of unused variables. HotSpot checks at its entry that they would fit, also in compiled code,
 * with one store for each page. Recursion would take microseconds. Java source would have to name each variable, so this class writes the
 * method's bytes.
 */
public final class StackRoom {
    /** Enough to enter the ring and to wait for the answer. */
    private static final Runnable TO_SUBMIT = probe(32 << 10);
    /** Enough for the ledger in the interpreter, also if it must load classes. */
    private static final Runnable TO_APPLY = probe(96 << 10);
    private static final boolean IS_HOTSPOT = System.getProperty("java.vm.name", "").endsWith("Server VM");

    private StackRoom() {}

    /** Throws a {@link StackOverflowError} now, if one could come later, between the claim of a slot and its publication. */
    public static void requireToSubmit() {
        TO_SUBMIT.run();
    }

    /** Returns true if the calling thread certainly has the stack to run the ledger. */
    public static boolean sufficesToApply() {
        try {
            TO_APPLY.run();
            return IS_HOTSPOT;
        } catch (final StackOverflowError e) {
            return false;
        }
    }

    private static Runnable probe(final int bytes) {
        try {
            return (Runnable) MethodHandles.lookup().defineHiddenClass(ProbeClass.bytes(bytes / Long.BYTES), true).lookupClass()
                .getConstructor().newInstance();
        } catch (final ReflectiveOperationException | IOException e) {
            throw new IllegalStateException("cannot create the probe of the stack", e);
        }
    }

    /** Class file of a probe, as in chapter 4 of the JVM's specification. */
    private static final class ProbeClass {
        private static final int MAGIC = 0xCAFEBABE;
        private static final int JAVA_8 = 52;
        private static final int PUBLIC = 1;
        private static final int UTF8 = 1;
        private static final int CLASS = 7;
        private static final int METHOD = 10;
        private static final int NAME_AND_TYPE = 12;
        private static final int ALOAD_0 = 0x2A;
        private static final int RETURN = 0xB1;
        private static final int INVOKESPECIAL = 0xB7;
        /** Bytes of {@code nop}, so that no compiler inlines a method. One that calls nothing would get no check. */
        private static final int PADDING = 512;
        /** Bytes of the attribute {@code Code} beside its instructions. */
        private static final int CODE_HEADER = 12;

        /** Constants 1 to 8. Then follow three classes, and a name with type and a reference for each of the two called methods. */
        private static final List<String> TEXTS = List.of(StackRoom.class.getName().replace('.', '/') + "Probe", "java/lang/Object",
            "java/lang/Runnable", "<init>", "leaf", "run", "()V", "Code");
        private static final int INIT = 4;
        private static final int LEAF = 5;
        private static final int RUN = 6;
        private static final int NO_ARGUMENTS = 7;
        private static final int CODE = 8;
        private static final int THIS = 9;
        private static final int OBJECT = 10;
        private static final int RUNNABLE = 11;
        private static final int OBJECT_INIT = 13;
        private static final int THIS_LEAF = 15;

        static byte[] bytes(final int variables) throws IOException {
            final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            final DataOutputStream out = new DataOutputStream(bytes);
            out.writeInt(MAGIC);
            shorts(out, 0, JAVA_8, THIS_LEAF + 1);
            for (final String text : TEXTS) {
                out.write(UTF8);
                out.writeUTF(text);
            }
            for (int name = 1; name < INIT; name++) {
                constant(out, CLASS, name);
            }
            constant(out, NAME_AND_TYPE, INIT, NO_ARGUMENTS);
            constant(out, METHOD, OBJECT, OBJECT_INIT - 1);
            constant(out, NAME_AND_TYPE, LEAF, NO_ARGUMENTS);
            constant(out, METHOD, THIS, THIS_LEAF - 1);
            shorts(out, PUBLIC, THIS, OBJECT, 1, RUNNABLE, 0, 3); // one interface, no field, three methods
            method(out, INIT, 1, ALOAD_0, INVOKESPECIAL, 0, OBJECT_INIT, RETURN);
            method(out, LEAF, 1, RETURN);
            method(out, RUN, variables, ALOAD_0, INVOKESPECIAL, 0, THIS_LEAF, RETURN);
            shorts(out, 0);
            return bytes.toByteArray();
        }

        private static void method(final DataOutputStream out, final int name, final int variables, final int... code) throws IOException {
            shorts(out, PUBLIC, name, NO_ARGUMENTS, 1, CODE);
            out.writeInt(CODE_HEADER + PADDING + code.length);
            shorts(out, 1, variables);
            out.writeInt(PADDING + code.length);
            out.write(new byte[PADDING]);
            for (final int value : code) {
                out.write(value);
            }
            shorts(out, 0, 0);
        }

        private static void constant(final DataOutputStream out, final int tag, final int... indexes) throws IOException {
            out.write(tag);
            shorts(out, indexes);
        }

        private static void shorts(final DataOutputStream out, final int... values) throws IOException {
            for (final int value : values) {
                out.writeShort(value);
            }
        }
    }
}
