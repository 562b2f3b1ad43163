package io.suanpan.access;

import java.time.Instant;

/**
 * Key, as its file has it.
 *
 * @param number    permanent number, from 1; never used for another key
 * @param name      name, unique among the keys that are valid
 * @param role      what the key may do
 * @param rate      most commands a second; 0 = no limit
 * @param createdAt time of its creation
 * @param revokedAt time from which it is refused; null = it is valid
 * @param expiresAt time from which it is refused without being revoked; null = never
 * @param hash      SHA-256 of the key or of the certificate, hexadecimal
 */
public record KeyRow(int number, String name, Role role, int rate, Instant createdAt, Instant revokedAt, Instant expiresAt, String hash) {}
