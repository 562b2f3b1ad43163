package io.suanpan.seata;

import io.suanpan.client.Coordinator;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.seata.config.ConfigurationFactory;
import org.apache.seata.core.context.RootContext;
import org.apache.seata.core.exception.TransactionException;
import org.apache.seata.core.model.BranchType;
import org.apache.seata.core.model.GlobalStatus;
import org.apache.seata.rm.DefaultResourceManager;
import org.apache.seata.rm.RMClient;
import org.apache.seata.tm.TMClient;
import org.apache.seata.tm.TransactionManagerHolder;
import org.apache.seata.tm.api.GlobalTransaction;
import org.apache.seata.tm.api.GlobalTransactionContext;

/**
 * Coordinator on Apache Seata, whose branches are TCC branches. Thread-safe. {@code docs/integrate/seata.md} is the guide.
 *
 * <p>Seata has one client in each JVM, so all instances share their connection and their resources. Seata sends the second phase of a
 * branch to any process that has the same application id.
 */
public final class SeataCoordinator implements Coordinator {
    private static final int DEFAULT_TIMEOUT_MS = 60_000;
    private static final int SECOND_PHASES = 64;
    private static final Pattern ADDRESSES = Pattern.compile("[^\\s;,]+:\\d{1,5}(;[^\\s;,]+:\\d{1,5})*");
    /** Seata joins the names of resources with commas, and stores 256 characters. */
    private static final Pattern RESOURCE = Pattern.compile("[ -~&&[^,]]{1,256}");
    /** Guarded by the class. */
    private static final Map<String, SecondPhase> RESOURCES = new HashMap<>();

    /** Arguments of the first {@link #connect}; null = there was none. Guarded by the class. */
    private static String connection;

    /** Creates a coordinator on the Seata client that the application sets up itself, before or after this call. */
    public SeataCoordinator() {
        CheckedCommits.install();
    }

    /**
     * Sets up Seata's client, for a program that has no configuration of Seata. Other settings of Seata can be system properties.
     *
     * @param applicationId the same in all processes that finish each other's transactions, and at each start
     * @param group         Seata's transaction service group, such as {@code default_tx_group}
     * @param address       {@code HOST:PORT} of Seata's server; of several, with semicolons between them
     * @throws IllegalStateException if the server does not answer, or this JVM is connected with other arguments
     */
    public static synchronized SeataCoordinator connect(final String applicationId, final String group, final String address) {
        if (address == null || !ADDRESSES.matcher(address).matches()) {
            throw new IllegalArgumentException("address: must be HOST:PORT of Seata's server, is " + address);
        }
        if (applicationId == null || group == null || !applicationId.matches("[^\\s:]{1,32}") || !group.matches("\\S{1,32}")) {
            throw new IllegalArgumentException("applicationId, group: must have 1 to 32 characters and no space; the id also no colon");
        }
        final String wanted = applicationId + " in " + group + " at " + address;
        if (connection != null && !connection.equals(wanted)) {
            throw new IllegalStateException("Seata has one client in each JVM, and this one is " + connection + ", not " + wanted);
        }
        connection = wanted;
        System.setProperty("config.type", "file");
        System.setProperty("config.file.name", "file.conf");
        System.setProperty("registry.type", "file");
        System.setProperty("service.vgroupMapping." + group, "default");
        System.setProperty("service.default.grouplist", address);
        // A second phase waits for ledgers, so Seata's two threads for each core would limit the rate.
        System.getProperties().putIfAbsent("transport.threadFactory.workerThreadSize",
            Integer.toString(Math.max(SECOND_PHASES, 2 * Runtime.getRuntime().availableProcessors())));
        try {
            TMClient.init(applicationId, group);
            RMClient.init(applicationId, group);
        } catch (final RuntimeException e) {
            throw new IllegalStateException("Seata's server at " + address + " does not answer; start it, or correct the address", e);
        }
        return new SeataCoordinator();
    }

    @Override
    public String current() {
        return RootContext.getXID();
    }

    /** {@inheritDoc} The timeout is Seata's setting {@code client.tm.defaultGlobalTransactionTimeout}. */
    @Override
    public void run(final String name, final Runnable work) {
        final GlobalTransaction transaction = GlobalTransactionContext.createNew();
        ask("begun the global transaction " + name, () -> transaction.begin(ConfigurationFactory.getInstance()
            .getInt("client.tm.defaultGlobalTransactionTimeout", DEFAULT_TIMEOUT_MS), name));
        try {
            work.run();
        } catch (final RuntimeException | Error e) {
            rollBack(transaction, e);
            throw e;
        }
        ask("finished the global transaction " + name, transaction::commit);
        final GlobalStatus status = transaction.getLocalStatus();
        if (status != GlobalStatus.Committed && status != GlobalStatus.Committing && status != GlobalStatus.CommitRetrying
            && status != GlobalStatus.AsyncCommitting) { // "Finished" also stands for one that was rolled back and forgotten
            throw new IllegalStateException("Seata has not confirmed the commit of " + transaction.getXid() + "; its status is " + status);
        }
    }

    @Override
    public void enlist(final String resource, final String branch) {
        final String xid = current();
        if (xid == null || !isServed(resource)) {
            throw new IllegalStateException("a branch of " + resource + " needs a global transaction, and a call of serve before it");
        }
        final String data = SecondPhase.data(branch);
        ask("accepted a branch of " + xid,
            () -> DefaultResourceManager.get().branchRegister(BranchType.TCC, resource, null, xid, data, null));
    }

    @Override
    public void rollBack(final String transaction) {
        ask("rolled " + transaction + " back", () -> TransactionManagerHolder.get().rollback(transaction));
    }

    @Override
    public Runnable forbidCommit(final String transaction) {
        return CheckedCommits.forbid(transaction);
    }

    /** {@inheritDoc} A later participant of a resource replaces the earlier one. */
    @Override
    public void serve(final String resource, final Participant participant) {
        if (!RESOURCE.matcher(resource).matches()) {
            throw new IllegalArgumentException("resource: must be 1 to 256 characters of ASCII without commas, is " + resource);
        }
        synchronized (SeataCoordinator.class) {
            final SecondPhase phase = RESOURCES.computeIfAbsent(resource, name -> new SecondPhase());
            final Request register = () -> DefaultResourceManager.get().registerResource(phase.resource(resource, participant));
            ask("accepted " + resource, register);
            // If Seata's timer was just connecting without resources, the first call has only waited for it. No confirm would ever come.
            ask("accepted " + resource, register);
        }
    }

    /** Request to Seata's server. */
    private interface Request {
        void send() throws TransactionException;
    }

    /** Seata throws unchecked exceptions of several kinds if a connection fails or closes. Callers get one kind for all its failures. */
    private static void ask(final String what, final Request request) {
        try {
            request.send();
        } catch (final TransactionException | RuntimeException e) {
            throw new IllegalStateException("Seata has not " + what + ": " + e.getMessage(), e);
        }
    }

    private static synchronized boolean isServed(final String resource) {
        return RESOURCES.containsKey(resource);
    }

    private static void rollBack(final GlobalTransaction transaction, final Throwable cause) {
        try {
            transaction.rollback();
        } catch (final TransactionException | RuntimeException e) { // Seata rolls it back at its timeout
            cause.addSuppressed(e);
        }
    }
}
