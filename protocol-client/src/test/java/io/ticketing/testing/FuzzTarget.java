package io.ticketing.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * A reader of bytes that others have made, and what must hold of it whatever they are (docs/testing.md). Subclasses are named
 * {@code *FuzzTest}, and keep nothing from one input to the next.
 */
public abstract class FuzzTarget {
    /** Sound inputs, from which the fuzzer starts. */
    protected abstract List<byte[]> examples() throws Exception;

    /**
     * Reads one input. Whatever this throws is a finding, so it catches the errors that the reader declares, and no others.
     *
     * @param folder for the files that it needs
     * @return whether the reader made something of it
     */
    protected abstract boolean read(byte[] input, Path folder) throws Exception;

    /** How many inputs the seeded run tries: what takes a second or two. */
    protected int seededInputs() {
        return 2_000;
    }

    /** Otherwise the fuzzer might never get past the first check. */
    @Test
    public void theExamplesAreAccepted(@TempDir Path folder) throws Exception {
        for (byte[] example : examples()) {
            assertThat(read(example, folder))
                    .as(HexFormat.of().formatHex(example))
                    .isTrue();
        }
    }

    @TestFactory
    public List<DynamicTest> whatWasFoundStaysMended(@TempDir Path folder) throws IOException {
        return Fuzzer.filesIn(Fuzzer.keptFindings(this)).stream()
                .map(file -> DynamicTest.dynamicTest(
                        file.toString(),
                        () -> assertTimeoutPreemptively(Fuzzer.PATIENCE, () -> read(Files.readAllBytes(file), folder))))
                .toList();
    }

    @Test
    @Tag("fuzz")
    public void theFuzzerFindsNothing() throws Exception {
        Fuzzer.run(this);
    }

    /** Examples of a format that is text. */
    protected static List<byte[]> utf8(String... texts) {
        return Stream.of(texts)
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
    }
}
