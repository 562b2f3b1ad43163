package io.suanpan.backoffice.reconcile;

/** Field of our postings that carries the number of an order or a refund. */
public enum KeyField {
    /** In the reference, or if there is none, in {@code user_data_128}. Only the latter if it is no hash or the channel's number. */
    USER_DATA_128,
    /** In {@code user_data_64}. */
    USER_DATA_64,
    /** In the id of the transfer. */
    TRANSFER_ID,
    /** In no field: a file of the gateway maps transfers to numbers. */
    REGISTRY
}
