package io.suanpan.benchmarks;

/** Library that only some measurements need. A clone of the sources has it, and the server's package does not. */
enum OptionalLibrary {
    /** Runs the micro-benchmarks. */
    JMH("org.openjdk.jmh.runner.Runner", "needs JMH, which the package does not contain; run ./suanpan bench in a clone of the sources"),

    /** Connects to PostgreSQL for comparisons. */
    POSTGRESQL("org.postgresql.Driver", "needs the JDBC driver of PostgreSQL, which the package does not contain; "
        + "copy the driver's jar to libs/tools, or run ./suanpan bench in a clone of the sources");

    private final String classFile;
    private final String refusal;

    OptionalLibrary(final String className, final String refusal) {
        this.classFile = className.replace('.', '/') + ".class";
        this.refusal = refusal;
    }

    /** Refuses an option if this program lacks the library. */
    void require(final String option) {
        require(option, OptionalLibrary.class.getClassLoader());
    }

    void require(final String option, final ClassLoader program) {
        BenchOptions.require(program.getResource(classFile) != null, option, refusal);
    }
}
