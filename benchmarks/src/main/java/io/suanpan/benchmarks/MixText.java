package io.suanpan.benchmarks;

import io.suanpan.benchmarks.load.Mix;
import picocli.CommandLine;

/** Reads the value of {@code --mix}. */
final class MixText implements CommandLine.ITypeConverter<Mix> {
    /** Help of the option, after its first sentence. */
    static final String HELP = "day (default), basic, or weights such as pay=9,refund=1. The kinds are pay, authorize, capture, "
        + "cancel, cart, decline, repeat, refund, repeat-old, refund-old and read-old.";

    @Override
    public Mix convert(final String text) {
        try {
            return Mix.parse(text);
        } catch (final IllegalArgumentException e) {
            throw new CommandLine.TypeConversionException(e.getMessage());
        }
    }
}
