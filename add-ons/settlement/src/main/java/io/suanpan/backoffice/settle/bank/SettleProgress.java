package io.suanpan.backoffice.settle.bank;

/** Receiver of the progress of a settlement. */
@FunctionalInterface
public interface SettleProgress {
    /** Shows nothing. */
    SettleProgress NONE = (done, all) -> {};

    /** Called after each few hundred merchants or answers. */
    void onProgress(long done, long all);
}
