/**
 * ISO 8583 server for card switches; {@code docs/integrate/iso8583.md} is its contract. It keeps no state about payments: each id
 * follows from a message, and the ledger remembers it. One Netty thread reads messages, the Java client sends their
 * commands to a node, and the common pool turns outcomes into responses.
 */
@Internal
package io.suanpan.iso8583;

import io.suanpan.engine.api.Internal;
