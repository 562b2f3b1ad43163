package io.suanpan.engine.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two images in one place would put a wrong block into a snapshot. */
class ImagesTest {
    @ParameterizedTest
    @ValueSource(ints = {1, Images.OF_ARRAY, Images.OF_ARRAY + 1})
    void shouldGiveEachImageAPlaceOfItsOwn(final int count) {
        final Images images = new Images(count);
        for (int image = 0; image < count; image++) {
            Arrays.fill(images.arrayOf(image), Images.at(image), Images.at(image) + Images.WORDS, image);
        }
        for (int image = 0; image < count; image++) {
            assertEquals(image, images.arrayOf(image)[Images.at(image)]);
            assertEquals(image, images.arrayOf(image)[Images.at(image) + Images.WORDS - 1]);
        }
    }
}
