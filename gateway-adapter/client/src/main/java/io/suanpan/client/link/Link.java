package io.suanpan.client.link;

/** Way from a client to its ledger: a connection, or a node in the same process. Thread-safe. */
public interface Link {
    /** Most bytes of requests that may wait for their answers. */
    long MAX_OPEN_BYTES = 64L << 20;

    /** Sends a call, and again after a refusal, until it is answered or its deadline passes. */
    void submit(Call<?> call);

    /** Sequence of the newest command that was answered. */
    long sequence();

    /** Identity of the ledger, and the newest answer. */
    Seen seen();

    /** Sends no further call until a node has confirmed a state. */
    void expect(Seen state);

    /** Reason why no call is sent any more; null = the books are those that the client knows. */
    String stopReason();

    /** Time of the ledger's last restore, in nanoseconds since 1970; 0 = there was none. */
    long epochNs();

    /** Ends the open calls as unknown. */
    void close();
}
