package io.ticketing.app.operations.analysis.grouping;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatternDetectorTest {
    private final PatternDetector detector = new PatternDetector();

    @ParameterizedTest
    @CsvSource({
        "order:4711, order:*",
        "user:17:profile, user:*:profile",
        "upload-9f3a, upload-*",
        "partition/eu/12, partition/eu/*",
        "order:6f1e2a9c-aaaa-4bbb-beef-0123456789ab, order:*",
        "order:deadbeef-aaaa-4bbb-beef-0123456789ab:lines, order:*:lines",
        "inventory:sku-4711, inventory:sku-*",
        "job-17-lock, job-*-lock",
        "report:2026-12-26, report:*",
        "host:10.0.3.7, host:*",
        "mail:anna.berg@example.org:send, mail:*:send",
        "shard17, shard*",
        "s3:v2:bucket:9, s3:v2:bucket:*",
        "주문:42, 주문:*",
        "billing:invoice-run, billing:invoice-run",
        "nightly, nightly",
        "a::b:, a::b:"
    })
    void idsAreRecognisedByTheirForm(String key, String pattern) {
        assertThat(of(key)).isEqualTo(pattern);
        assertThat(new KeyPattern(pattern).matches(Key.of(key))).isTrue();
    }

    @Test
    void manyWordsAtOnePositionBecomeIdsIncludingEarlierWords() {
        assertThat(of("user:alice:profile")).isEqualTo("user:alice:profile");
        int version = detector.version();

        words(25).forEach(name -> detector.granted(Key.of("user:" + name + ":profile"), true, 0));

        assertThat(of("user:alice:profile")).isEqualTo("user:*:profile");
        assertThat(detector.version()).isGreaterThan(version);
    }

    @ParameterizedTest
    @CsvSource({
        "a:%s, true, 24, a:*",
        "a:%s, false, 100, a:*",
        "a:%s:order:1, false, 24, a:*:order:*",
        "a:%s:1, true, 64, a:*:*",
        "%s, true, 200, *"
    })
    void namesStayApartUpToTheLimitOfTheirPlace(String scheme, boolean waits, int limit, String merged) {
        words(limit).forEach(name -> detector.granted(Key.of(scheme.formatted(name)), waits, 0));
        assertThat(of(scheme.formatted("wk"))).contains("wk");

        detector.granted(Key.of(scheme.formatted("last")), waits, 0);
        assertThat(of(scheme.formatted("wk"))).isEqualTo(merged);
    }

    @ParameterizedTest
    @CsvSource({"3, 30, lock:closeBooks", "3, 29, lock:*", "2, 60, lock:*"})
    void aJobThatRecursSurvivesAFloodOfNamesBesideIt(int runs, long periodSeconds, String pattern) {
        for (int run = 0; run < runs; run++) {
            detector.granted(Key.of("lock:closeBooks"), false, run * periodSeconds * 1_000_000_000L);
        }
        words(1_000).forEach(name -> of("lock:" + name));

        assertThat(of("lock:closeBooks")).isEqualTo(pattern);
    }

    @Test
    void manySubsystemsUnderOnePrefixKeepTheirNames() {
        words(60).forEach(name -> of("shop:" + name + ":17"));

        assertThat(of("shop:cart:17")).isEqualTo("shop:cart:*");
    }

    @Test
    void keysWithoutAnyStructureDoNotSwallowTheOthers() {
        of("cart:17");

        assertThat(words(100_000).map(this::of).distinct()).hasSizeLessThan(250);
        assertThat(of("cart:18")).isEqualTo("cart:*");
    }

    @Test
    void theTableOfNamesAddsPatternsAndMergesNoneThatHaveIds() {
        detector.usePrefixes(List.of("tenant", "shop:"));

        assertThat(Stream.of("tenant-acme", "shop:cart:17").map(this::of)).containsExactly("tenant-*", "shop:cart:*");
    }

    @Test
    void aStarDoesNotReachAcrossASeparator() {
        assertThat(new KeyPattern("order:*").matches(Key.of("order:17:lines"))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"a:**, a:b/c, true", "a:**/*.x, a:b/c/d.x, true", "a:**:z, a:b:z:y, false", "**a*b, a:b, false"})
    void twoStarsReachAcrossSeparators(String pattern, String key, boolean matches) {
        assertThat(new KeyPattern(pattern).matches(key)).isEqualTo(matches);
    }

    private String of(String key) {
        return detector.of(Key.of(key)).text();
    }

    /** Returns distinct words that do not look like ids. */
    private static Stream<String> words(int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> "w"
                        + Integer.toString(number)
                                .chars()
                                .mapToObj(digit -> Character.toString('k' + digit - '0'))
                                .collect(Collectors.joining()));
    }
}
