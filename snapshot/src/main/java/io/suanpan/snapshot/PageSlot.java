package io.suanpan.snapshot;

import io.suanpan.engine.state.StatePages;
import io.suanpan.snapshot.format.PageEncoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.LongBuffer;

/**
 * Page on its way from the thread that reads the ledger to the one that writes. Only one of them owns it at a time.
 */
final class PageSlot {
    private final ByteBuffer bytes;
    private final LongBuffer words;
    private int table;
    private int from;
    private int count;
    private boolean zero;

    PageSlot(final int pageWords) {
        bytes = ByteBuffer.allocateDirect(pageWords * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        words = bytes.asLongBuffer();
    }

    /** Copies a page. */
    PageSlot fill(final StatePages pages) {
        table = pages.table().number();
        from = pages.from();
        count = pages.count();
        zero = isZero(pages.words(), count);
        if (!zero) {
            words.put(0, pages.words(), 0, count);
        }
        return this;
    }

    private static boolean isZero(final long[] words, final int count) {
        for (int i = 0; i < count; i++) {
            if (words[i] != 0) {
                return false;
            }
        }
        return true;
    }

    /** Bytes that there is something in. */
    int usedBytes() {
        return zero ? 0 : count * Long.BYTES;
    }

    /** Record of this page; valid until the encoder's next one. */
    ByteBuffer encode(final PageEncoder encoder) {
        return encoder.page(table, from, count, zero ? null : bytes);
    }
}
