package io.suanpan.engine.check;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Rounding;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.FeeLines;
import io.suanpan.engine.wire.FrameMemory;
import io.suanpan.engine.wire.ReferenceFrames;
import org.agrona.concurrent.UnsafeBuffer;

/** Checks one {@link Extension}, seen alone. Allocates nothing. */
final class ExtensionCheck {
    private ExtensionCheck() {}

    /** First fault of a frame of a known type; null = it is well-formed. */
    static FrameFault fault(final Extension type, final UnsafeBuffer buffer, final int offset) {
        if (type != Extension.BOUNDS
            && ((CommandFrame.flags(buffer, offset) & TransferFlags.LINKED) != 0 || ReferenceFrames.distance(buffer, offset) == 0)) {
            return FrameFault.UNKNOWN_FLAG;
        }
        return switch (type) {
            case REFERENCE -> ReferenceFrames.hasText(buffer, offset) ? null : FrameFault.RESERVED_NOT_ZERO;
            case PREVIOUS_ID -> Extension.hasOnlyId(buffer, offset) ? null : FrameFault.DETAIL_OUT_OF_RANGE;
            case FEE_LINE -> isValidLine(buffer, offset) ? null : FrameFault.DETAIL_OUT_OF_RANGE;
            case ORDER_NUMBER, STEP_NUMBER, METADATA, PARTY, CHANNEL_NUMBER -> OrderCheck.fault(type, buffer, offset);
            case BOUNDS -> Bounds.isValid(buffer, offset) ? null : FrameFault.DETAIL_OUT_OF_RANGE;
        };
    }

    private static boolean isValidLine(final UnsafeBuffer buffer, final int offset) {
        final long terms = FeeLines.word(buffer, offset, FeeLines.TERMS);
        final long account = FeeLines.word(buffer, offset, FeeLines.ACCOUNT);
        final long from = FeeLines.word(buffer, offset, FeeLines.FROM);
        final long min = FeeLines.word(buffer, offset, FeeLines.MIN);
        final long max = FeeLines.word(buffer, offset, FeeLines.MAX);
        final long rateOf = FeeLines.word(buffer, offset, FeeLines.RATE_OF);
        if ((from | FeeLines.word(buffer, offset, FeeLines.FIXED) | min | max) < 0 || (max != 0 && max < min)
            || (rateOf & 0xFFFF_FFFFL) > Fee.WHOLE_PPM
            || !FrameMemory.isEmptyFrom(buffer, offset, FrameMemory.HEADER + FeeLines.WORDS * Long.BYTES)) {
            return false;
        }
        final long cover = FeeLines.word(buffer, offset, FeeLines.COVER);
        if (cover < 0 || (cover != 0 && (cover == account || from != 0)) || ((rateOf & FeeLines.ON_TOP) != 0 && FeeLines.of(rateOf) != 0)) {
            return false;
        }
        return from == 0 ? account > 0 && FeeLines.code(terms) != 0 && Rounding.ofNumber(FeeLines.rounding(terms)) != null
            : terms == FeeLines.LINE && account == 0 && rateOf >>> Integer.SIZE == 0;
    }
}
