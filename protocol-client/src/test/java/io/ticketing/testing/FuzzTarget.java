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
 * The base class for fuzz tests of code that parses untrusted bytes. Subclasses are named {@code *FuzzTest}, and must
 * keep no state between inputs. See {@code docs/testing.md}.
 */
public abstract class FuzzTarget {
    /** Returns valid inputs from which the fuzzer starts. */
    protected abstract List<byte[]> examples() throws Exception;

    /**
     * Parses one input. Any exception counts as a failure, so catch only the errors that the parser declares.
     *
     * @param folder a directory for temporary files
     * @return whether the parser accepted the input
     */
    protected abstract boolean read(byte[] input, Path folder) throws Exception;

    /**
     * Returns how many inputs the fuzzer tries in a normal test run, which uses a fixed seed. Choose a number that
     * takes a second or two.
     */
    protected int seededInputs() {
        return 2_000;
    }

    /** If the examples were invalid, the fuzzer might never get past the parser's first check. */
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
                        () -> assertTimeoutPreemptively(
                                Fuzzer.HANG_TIMEOUT, () -> read(Files.readAllBytes(file), folder))))
                .toList();
    }

    @Test
    @Tag("fuzz")
    public void theFuzzerFindsNothing() throws Exception {
        Fuzzer.run(this);
    }

    /** Encodes the examples of a text format as UTF-8. */
    protected static List<byte[]> utf8(String... texts) {
        return Stream.of(texts)
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .toList();
    }
}
