package io.suanpan.access;

import java.util.Locale;

/** Reason why a port refuses a client. */
public enum Refusal {
    /** The client has sent neither a key nor a certificate. */
    KEY_MISSING("this node needs a key; create one with: suanpan keys create"),
    /** No such key was ever created here. */
    KEY_UNKNOWN("the node does not know this key"),
    /** The key was revoked. */
    KEY_REVOKED("this key was revoked"),
    /** The key is past the time that was set at its creation. */
    KEY_EXPIRED("this key has expired; create another one with: suanpan keys create"),
    /** The certificate of the client is not valid now. */
    CERTIFICATE_EXPIRED("the certificate of the client has expired, or is not valid yet"),
    /** The client speaks no TLS, or only versions that are too old. It sees the alert of TLS. */
    TLS_FAILED("the node and the client have no version of TLS in common"),
    /** The key is valid, but may not do this. */
    ROLE_TOO_LOW("the key has too low a role"),
    /** The key has bounds, and the request cannot be kept within them. */
    OUT_OF_BOUNDS("the key has restrictions that do not allow this"),
    /** The ledger replays commands from a time when it did not know all bounds of the key. */
    NOT_READY("the node cannot check the restrictions of the key yet"),
    /** The bounds of the key have no room behind the commands. */
    NO_ROOM_FOR_BOUNDS("the request has too many commands for a restricted key"),
    /** The key has sent more commands than its rate limit allows. */
    RATE_EXCEEDED("the key has exceeded its rate limit");

    private final String detail;

    Refusal(final String detail) {
        this.detail = detail;
    }

    /** Stable name, for programs and metrics. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Reason for people. */
    public String detail() {
        return detail;
    }
}
