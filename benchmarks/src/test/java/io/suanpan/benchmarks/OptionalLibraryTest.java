package io.suanpan.benchmarks;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.node.cli.VerbException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OptionalLibraryTest {
    @ParameterizedTest
    @EnumSource
    void shouldRefuseAnOptionOnlyWithoutItsLibrary(final OptionalLibrary library) {
        assertDoesNotThrow(() -> library.require("--option"));

        final String refusal = assertThrows(VerbException.class, () -> library.require("--option", ClassLoader.getPlatformClassLoader()))
            .getMessage();
        assertTrue(refusal.startsWith("--option: needs ") && refusal.endsWith("in a clone of the sources"), refusal);
    }
}
