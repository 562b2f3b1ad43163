package com.jeequan.jeepay.pay.rqrs.msg;

/** Stand-in with the members that the Suanpan classes use. */
public class ChannelRetMsg {
    public ChannelState channelState;
    public String channelOrderId;
    public String error;
    public String channelUserId;
    public boolean needQuery;

    public void setChannelUserId(final String value) {
        channelUserId = value;
    }

    public void setNeedQuery(final boolean value) {
        needQuery = value;
    }

    public ChannelRetMsg(final ChannelState state, final String id, final String code, final String text) {
        channelState = state;
        channelOrderId = id;
        error = code + ": " + text;
    }

    public enum ChannelState {
        CONFIRM_SUCCESS, CONFIRM_FAIL, WAITING
    }
}
