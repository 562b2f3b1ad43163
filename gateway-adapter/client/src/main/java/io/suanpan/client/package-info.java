/**
 * Java client of a Suanpan node or cluster. Begin with {@link io.suanpan.client.SuanpanClient}.
 *
 * <p>It speaks the binary protocol of {@code docs/reference/protocol.md}, runs on Java 8 and later, and needs no other library.
 */
package io.suanpan.client;
