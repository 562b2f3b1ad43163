package io.suanpan.engine.state;

/**
 * Memory for the images of captures. Create it once and reuse it: memory of this size that is allocated again and again
 * would burden the garbage collector and the kernel under load.
 *
 * <p>Serves one capture at a time. The next capture may begin after the ledger has ended the previous one.
 */
public final class ImageMemory {
    private final Images ring;
    private final Images waiting;

    /**
     * Allocates the memory, 72 bytes per image.
     *
     * @param ringImages    most images on their way from the ledger to the reader
     * @param waitingImages most images that wait at the reader for their pages
     */
    public ImageMemory(final int ringImages, final int waitingImages) {
        ring = new Images(ringImages);
        waiting = new Images(waitingImages);
    }

    Images ring() {
        return ring;
    }

    Images waiting() {
        return waiting;
    }
}
