package io.suanpan.standalone.config;

/**
 * Limits for the free space on the disk of the data directory; 0 = no limit.
 *
 * @param warnBytes    below this, the node warns
 * @param reserveBytes below this, the node is read-only
 */
public record DiskLimits(long warnBytes, long reserveBytes) {}
