package io.suanpan.engine.wire;

import io.suanpan.engine.sbe.ChannelNumberExtensionEncoder;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.MetadataExtensionEncoder;
import io.suanpan.engine.sbe.OrderNumberExtensionEncoder;
import io.suanpan.engine.sbe.PartyExtensionEncoder;
import io.suanpan.engine.sbe.ReferenceCommandEncoder;
import io.suanpan.engine.sbe.ReleasedExtension;
import io.suanpan.engine.sbe.StepNumberExtensionEncoder;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Type of an extension: a frame with the part of a command that has no room in its own. Extensions stand behind all commands of their
 * batch, so that no chain has one in it. The template says the type. The types of the releases share one template, and differ in the
 * first byte of its text.
 */
public enum Extension {
    /** Text by which the caller knows a payment, see {@link ReferenceFrames}. */
    REFERENCE(ReferenceCommandEncoder.TEMPLATE_ID, 0),
    /** Attempt before a command on a hold or an original, as the id of the frame. */
    PREVIOUS_ID(ReferenceCommandEncoder.TEMPLATE_ID, ReleasedExtension.PREVIOUS_ID.value()),
    /** Fee of a rule, or a band of the fee before it, see {@link FeeLines}. */
    FEE_LINE(ReferenceCommandEncoder.TEMPLATE_ID, ReleasedExtension.FEE_LINE.value()),
    /** Bounds of the key that has sent the batch. They belong to no command. */
    BOUNDS(ReferenceCommandEncoder.TEMPLATE_ID, ReleasedExtension.BOUNDS.value()),
    /** Number of an order. It is the first extension of each call on an order but {@code find_order}. */
    ORDER_NUMBER(OrderNumberExtensionEncoder.TEMPLATE_ID, 0),
    /** Number of a capture, refund or dispute within its order. */
    STEP_NUMBER(StepNumberExtensionEncoder.TEMPLATE_ID, 0),
    /** Part of the metadata of an order. */
    METADATA(MetadataExtensionEncoder.TEMPLATE_ID, 0),
    /** Payer or payee of an order that has several. */
    PARTY(PartyExtensionEncoder.TEMPLATE_ID, 0),
    /** Number that a channel has given to a payment or a step. It is the last extension of its call. */
    CHANNEL_NUMBER(ChannelNumberExtensionEncoder.TEMPLATE_ID, 0);

    /** Number that all extensions have as their operation. */
    public static final int OPERATION = 18;

    private static final int TEMPLATE = MessageHeaderEncoder.templateIdEncodingOffset();
    private static final Extension[] BY_TEMPLATE = new Extension[256];
    private static final Extension[] BY_FIRST_BYTE = new Extension[256];

    static {
        Arrays.fill(BY_FIRST_BYTE, REFERENCE);
        for (final Extension type : values()) {
            if (type.firstByte == 0) {
                BY_TEMPLATE[type.template] = type;
            } else {
                BY_FIRST_BYTE[type.firstByte] = type;
            }
        }
    }

    private final int template;
    private final int firstByte;

    Extension(final int template, final int firstByte) {
        this.template = template;
        this.firstByte = firstByte;
    }

    /** Type of a frame, which need not be checked yet; null = it is a command, or has an unknown template. */
    public static Extension of(final UnsafeBuffer buffer, final int offset) {
        if (FrameMemory.getByte(buffer, offset, FrameMemory.OPERATION) != OPERATION) {
            return null;
        }
        final int template = FrameMemory.getShort(buffer, offset, TEMPLATE);
        return template == ReferenceCommandEncoder.TEMPLATE_ID ? BY_FIRST_BYTE[FrameMemory.getByte(buffer, offset, ReferenceFrames.TEXT)]
            : template < BY_TEMPLATE.length ? BY_TEMPLATE[template] : null;
    }

    /** Returns true if a frame has this type. */
    public boolean isAt(final UnsafeBuffer buffer, final int offset) {
        return of(buffer, offset) == this;
    }

    /** Gives a new frame this type. */
    public void put(final UnsafeBuffer buffer, final int offset) {
        buffer.putShort(offset + TEMPLATE, (short) template, ByteOrder.LITTLE_ENDIAN);
        buffer.putByte(offset + ReferenceFrames.TEXT, (byte) firstByte);
    }

    /** Returns true if a frame of the type {@link #PREVIOUS_ID} has an id, and nothing else. */
    public static boolean hasOnlyId(final UnsafeBuffer buffer, final int offset) {
        return FrameMemory.getInt(buffer, offset, ReferenceFrames.TEXT) == PREVIOUS_ID.firstByte
            && (FrameMemory.getLong(buffer, offset, FrameMemory.ID_LO) | FrameMemory.getLong(buffer, offset, FrameMemory.ID_HI)) != 0
            && FrameMemory.isEmptyFrom(buffer, offset, FrameMemory.BEHIND_ID);
    }
}
