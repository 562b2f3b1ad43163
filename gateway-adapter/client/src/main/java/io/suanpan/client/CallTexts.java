package io.suanpan.client;

import io.suanpan.client.wire.Layout;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Texts and extensions of a stored {@link OrderCommand}, in Base64. An empty field stands for null, or for no frames. */
final class CallTexts {
    private CallTexts() {}

    static String of(final String text) {
        return text == null ? "" : Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @SuppressWarnings("ByteBufferBackingArray") // each extension has an array of its own
    static String of(final List<ByteBuffer> frames) {
        return frames.stream().map(frame -> Base64.getEncoder().encodeToString(frame.array())).collect(Collectors.joining(" "));
    }

    static String text(final String field) {
        return field.isEmpty() ? null : new String(Base64.getDecoder().decode(field), StandardCharsets.UTF_8);
    }

    static List<ByteBuffer> frames(final String field) {
        return Stream.of(field.split(" ", -1)).filter(frame -> !frame.isEmpty())
            .map(frame -> Layout.wrap(Base64.getDecoder().decode(frame))).collect(Collectors.toList());
    }
}
