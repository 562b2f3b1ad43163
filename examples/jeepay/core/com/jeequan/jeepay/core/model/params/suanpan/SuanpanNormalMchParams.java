package com.jeequan.jeepay.core.model.params.suanpan;

import com.jeequan.jeepay.core.model.params.NormalMchParams;

/** Parameters of a merchant for the Suanpan channel. There are none, but Jeepay needs a class with this name. */
public class SuanpanNormalMchParams extends NormalMchParams {
    @Override
    public String deSenData() {
        return "{}";
    }
}
