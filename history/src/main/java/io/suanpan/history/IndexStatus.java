package io.suanpan.history;

/**
 * Figures of the index of old ids, and of all searches since the start.
 *
 * @param behindRecords records from the first one that the index should have and lacks
 * @param neededBytes   size of the filters that new ids ask, which should stay in memory
 * @param missingBytes  size of those among them that are not wholly there
 * @param roomBytes     memory that the node leaves to them and to the page cache
 */
public record IndexStatus(long behindRecords, long neededBytes, long missingBytes, long roomBytes, long filtersAsked, long blocksRead) {}
