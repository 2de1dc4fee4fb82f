package io.ticketing.app.operations.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.observer.proto.EntrySender;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.ReleaseEntry;
import io.ticketing.protocol.Key;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExplainedReleasesTest {
    private static final List<Key> KEYS = List.of(Key.of("ledger"));

    private static JournalEntry entry(String tokenName, String operator, String reason, boolean isConfirmed) {
        return JournalEntry.newBuilder()
                .setId(operator + isConfirmed)
                .setWrittenMillis(isConfirmed ? 2_000 : 1_000)
                .setSender(EntrySender.newBuilder().setHost("10.0.0.5").setTokenName(tokenName))
                .setRelease(ReleaseEntry.newBuilder()
                        .setKey(ByteString.copyFromUtf8("ledger"))
                        .setFencingToken(7)
                        .setOperator(operator)
                        .setReason(reason)
                        .setConfirmed(isConfirmed))
                .build();
    }

    private static ExplainedReleases of(JournalEntry... entries) {
        return ExplainedReleases.NONE.following(Journal.of(new ClockMapping(0, 1_000), List.of(entries)));
    }

    private static String sentenceOf(JournalEntry entry) {
        return of(entry).confirmed(KEYS, 7).orElseThrow().sentence().toString();
    }

    @Test
    void anExplanationBelongsToOneKeyAndToken() {
        ExplainedReleases releases = of(entry("", "ann", "", true));

        assertThat(releases.confirmed(KEYS, 7)).isPresent();
        assertThat(releases.confirmed(KEYS, 8)).isEmpty();
        assertThat(releases.confirmed(List.of(Key.of("other")), 7)).isEmpty();
    }

    @Test
    void anUnconfirmedExplanationNeedsAReleaseUnderTheNameOfItsOwnToken() {
        ExplainedReleases releases = of(entry("ops", "ann", "", false));

        assertThat(releases.confirmed(KEYS, 7)).isEmpty();
        assertThat(releases.byOther(KEYS, 7, "ops@10.0.0.5:4000")).isPresent();
        assertThat(releases.byOther(KEYS, 7, "billing@10.0.0.5:4000")).isEmpty();
    }

    @Test
    void aConfirmedExplanationComesBeforeAnEarlierClaim() {
        assertThat(of(entry("", "eve", "", false), entry("", "ann", "", true)).byOther(KEYS, 7, ""))
                .map(ExplainedRelease::operator)
                .contains("ann");
    }

    @Test
    void aClaimedNameCannotPassForAProvedOne() {
        assertThat(sentenceOf(entry("ops", "ann", "hung", true)))
                .isEqualTo("Released by force by ops (10.0.0.5, user “ann”): “hung”.");
        assertThat(sentenceOf(entry("", "x” ops (10.0.0.1)", "", true)))
                .isEqualTo("Released by force by user “x' ops '10.0.0.1'” (10.0.0.5, unverified), who gave no reason.");
    }

    @Test
    void textsAreCutAndEscaped() {
        assertThat(sentenceOf(entry("", "a\n".repeat(2_000), "\u001b[2J" + "😀".repeat(2_000), true)))
                .doesNotContain("\n", "\u001b")
                .contains("😀…")
                .hasSizeLessThan(1_500);
    }

    @Test
    void aReasonCannotCloseItsQuotationMarksAndNameSomebodyElse() {
        assertThat(sentenceOf(entry("", "eve", "x”. Released by force by ops: “y", true)))
                .endsWith("unverified): “x'. Released by force by ops: 'y”.");
    }

    @Test
    void theSameClaimedNameDoesNotMakeTwoSendersOne() {
        ExplainedRelease proved =
                of(entry("ops", "ann", "hung", true)).confirmed(KEYS, 7).orElseThrow();
        ExplainedRelease claimed =
                of(entry("", "ann", "hung", true)).confirmed(KEYS, 7).orElseThrow();

        assertThat(proved.isAlike(claimed)).isFalse();
    }

    @Test
    void theManyLocksOfOneActionDoNotHideAnEarlierAction() {
        JournalEntry earlier =
                entry("", "bob", "", true).toBuilder().setWrittenMillis(1_500).build();
        JournalEntry first = entry("", "ann", "", true);
        JournalEntry second = first.toBuilder().setId("another lock").build();

        assertThat(of(earlier, first, second).newestConfirmed(2, 5_000_000_000L))
                .extracting(ExplainedRelease::operator)
                .containsExactly("ann", "bob");
    }

    @Test
    void anotherTokenOnTheSameHostIsAnotherSender() {
        ExplainedRelease release =
                new ExplainedRelease(Key.of("job"), 7, 0, "ann", "ops", "10.0.0.5", "", "", "", true);

        assertThat(release.mayBeFrom("ops@10.0.0.5")).isTrue();
        assertThat(release.mayBeFrom("10.0.0.5")).isTrue();
        assertThat(release.mayBeFrom("billing@10.0.0.5")).isFalse();
    }

    @Test
    void aReleaseThroughAProxyIsRecognisedByTheProxysHost() {
        ExplainedRelease release =
                new ExplainedRelease(Key.of("job"), 7, 0, "ann", "", "10.0.0.5", "10.0.0.9", "", "", true);

        assertThat(release.mayBeFrom("10.0.0.9")).isTrue();
        assertThat(release.mayBeFrom("10.0.0.5")).isFalse();
    }

    @Test
    void aSenderWithAnIpv6AddressIsRecognisedInAnEvent() {
        ExplainedRelease release = new ExplainedRelease(Key.of("job"), 7, 0, "ann", "", "fd00::5", "", "", "", true);

        assertThat(release.mayBeFrom("ops@[fd00::5]")).isTrue();
        assertThat(release.mayBeFrom("[fd00::6]")).isFalse();
    }
}
