/**
 * Spring Boot starter: {@link io.suanpan.spring.WalletOperations} on top of the Java client.
 *
 * <p>A call becomes a {@code Movement}. {@code WalletPostings} makes it once in the ledger. Inside a database transaction
 * {@code Outbox} reserves the money first, and {@code Deliveries} moves it after the commit. All this runs on the caller's
 * thread; one thread of the outbox finishes interrupted work and runs the {@code RowWriter}.
 *
 * <p>While an application goes live, {@code SwitchedWallets} lets its own tables or the ledger decide, and one thread of
 * {@link io.suanpan.spring.GoLive} makes the other side follow.
 */
package io.suanpan.spring;
