/**
 * ISO 8583 server for card switches; {@code docs/integrate/iso8583.md} is its contract. It keeps no state about payments: the ledger has
 * their orders, and notes that lead from each key of a message to its order. One Netty thread reads messages, the Java client sends their
 * calls to a node, and the common pool turns outcomes into responses.
 */
@Internal
package io.suanpan.iso8583;

import io.suanpan.engine.api.Internal;
