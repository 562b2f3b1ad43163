package io.suanpan.benchmarks.measure;

import java.util.Map;

/**
 * Use of a node's stages in a period. The maps are empty if the stages are not visible.
 *
 * @param shares    share of the time that each stage took, 0 to 1
 * @param longestUs longest time that each stage took for one entry
 * @param commits   number of commits; with durability disk, each is an fsync
 */
public record StageUse(Map<String, Double> shares, Map<String, Double> longestUs, long commits) {
    /** Use of stages that were not measured. */
    public static final StageUse UNKNOWN = new StageUse(Map.of(), Map.of(), 0);
}
