package com.jeequan.jeepay.core.model.params;

/** Stand-in with the members that the Suanpan classes use. */
public abstract class NormalMchParams {
    public abstract String deSenData();
}
