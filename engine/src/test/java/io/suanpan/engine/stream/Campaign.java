package io.suanpan.engine.stream;

import java.util.List;

/**
 * Size of a random or repeated test: small in the default test suite, large in the campaigns ({@code mvn verify -Plong}).
 *
 * <p>{@code -Dsuanpan.times=N} makes the campaigns N times as large.
 */
public final class Campaign {
    /** Tag of a test that only the campaigns run. */
    public static final String LONG = "long";
    /** Tag of a test that both run, the campaigns in a larger size. */
    public static final String SCALED = "scaled";

    private static final int TIMES = Boolean.getBoolean("suanpan.long") ? Integer.getInteger("suanpan.times", 1) : 0;

    private Campaign() {}

    /**
     * Whether this run is a campaign.
     *
     * @return false in the default test suite
     */
    public static boolean isOn() {
        return TIMES > 0;
    }

    /**
     * Chooses the size of a test.
     *
     * @param small size in the default test suite
     * @param large size in a campaign
     * @return rounds, commands, worlds or whatever the test counts
     */
    public static int size(final int small, final int large) {
        return TIMES == 0 ? small : Math.multiplyExact(large, TIMES);
    }

    /**
     * Chooses the distance between the places that a test tries. Larger campaigns have smaller distances.
     *
     * @param wide   distance in the default test suite
     * @param narrow distance in a campaign
     * @return at least 1
     */
    public static int step(final int wide, final int narrow) {
        return TIMES == 0 ? wide : Math.max(1, narrow / TIMES);
    }

    /**
     * Chooses among the long cases of a campaign. A plain run of CI has a number in {@code SUANPAN_TURN}, which the commit decides.
     *
     * @param <T>   a case
     * @param cases such as the formats of a file
     * @return the one whose turn it is; all, without that variable
     */
    public static <T> List<T> inTurn(final List<T> cases) {
        final String turn = System.getenv().getOrDefault("SUANPAN_TURN", "");
        return turn.isEmpty() ? cases : List.of(cases.get(Math.floorMod(Long.parseLong(turn), cases.size())));
    }
}
