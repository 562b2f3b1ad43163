package io.suanpan.replication.seal;

/** Refusal to use a network without the cluster's secret. */
public final class MissingSecretException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    MissingSecretException(final String host) {
        super(host + " is not a loopback address, so this process needs the cluster's secret. Without it, anybody who reaches the UDP ports"
            + " could move money. Create it once with: suanpan cluster secret FILE. Copy that file to each machine, and name it in"
            + " cluster.secret. A running cluster gets it in two rounds of restarts (docs/operate/security.md#the-clusters-secret)");
    }
}
