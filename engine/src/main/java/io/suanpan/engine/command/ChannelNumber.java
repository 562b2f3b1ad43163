package io.suanpan.engine.command;

/**
 * Number that a channel has given to a payment or a step.
 *
 * @param channel id of the channel's account; 0 = there is no number
 * @param number  text of the channel
 */
public record ChannelNumber(long channel, String number) {
    /** Stands for no number. */
    public static final ChannelNumber NONE = new ChannelNumber(0, "");
}
