package io.ticketing.app.console.views.learn;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.ObservedEvent.Kind;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import io.ticketing.wire.KeepAliveProbe;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MatrixViewModelTest {
    private final MatrixViewModel model = new MatrixViewModel();

    private void script(ReportedEvent... events) {
        model.accept(LearnTestEvents.frame(false, 0, events), _ -> {});
    }

    private Exchange lastOf(MatrixRow row) {
        return model.lastOf(row).orElseThrow();
    }

    private static List<String> bytes(Exchange exchange, WireVersion wire) {
        return exchange.frames().stream()
                .filter(frame -> frame.wire() == wire)
                .map(frame -> HexFormat.of().formatHex(frame.bytes()))
                .toList();
    }

    @Test
    void outcomesCountForTheirRowAndRequestsForNone() {
        script(
                LearnTestEvents.event(Kind.ACQUIRE_REQUESTED, null, 0),
                LearnTestEvents.event(Kind.GRANTED, MatrixRow.A1, 5),
                LearnTestEvents.event(Kind.GRANTED, MatrixRow.A1, 6),
                LearnTestEvents.event(Kind.RELEASED, MatrixRow.R2, 6));

        assertThat(model.count(MatrixRow.A1)).isEqualTo(2);
        assertThat(model.count(MatrixRow.R2)).isEqualTo(1);
    }

    @Test
    void switchingServersResetsTheCounts() {
        script(LearnTestEvents.event(Kind.GRANTED, MatrixRow.A1, 5));
        model.accept(LearnTestEvents.frame(true, 3), _ -> {});

        assertThat(model.count(MatrixRow.A1)).isZero();
        assertThat(model.lastOf(MatrixRow.A1)).isEmpty();
        assertThat(model.missed()).isEqualTo(3);
    }

    @Test
    void anOutcomeIsExplainedWithItsRequestAndTheBytesOfBothWires() {
        script(
                LearnTestEvents.event(Kind.ACQUIRE_REQUESTED, null, 0),
                LearnTestEvents.event(Kind.GRANTED, MatrixRow.A1, 5));
        Exchange exchange = lastOf(MatrixRow.A1);

        assertThat(exchange.request()).contains("acquire k", "wait 10 s", "lease 30 s");
        assertThat(exchange.before()).isEqualTo("not registered");
        assertThat(exchange.after()).contains("token 5");
        assertThat(bytes(exchange, WireVersion.V0_3))
                .containsExactly("41000a001e01020304050607086b0a", "41000000000000000501020304050607086b0a");
        assertThat(bytes(exchange, WireVersion.V0_4))
                .containsExactly("41000b00000000000000000a1e6b", "41001000000000000000000000000000000005");
        assertThat(exchange.hasRequestIds()).isFalse();
    }

    @Test
    void anOutcomeWhoseRequestWasNotSeenIsMarkedAsSuch() {
        script(LearnTestEvents.event(Kind.RELEASED, MatrixRow.R1, 5));

        assertThat(lastOf(MatrixRow.R1).request()).startsWith("unknown; this console has no record");
        assertThat(bytes(lastOf(MatrixRow.R1), WireVersion.V0_3)).containsExactly("5200000000000000056b0a");
    }

    @ParameterizedTest
    @CsvSource({
        "EXPIRED, EXPIRY, none; only time passed",
        "GRANT_RETURNED, DISCONNECT, none; a connection was closed",
        "WAITER_DROPPED, DISCONNECT, none; a connection was closed"
    })
    void aRuleThatNeedsNoRequestDoesNotMissOne(Kind kind, MatrixRow row, String request) {
        script(LearnTestEvents.event(kind, row, 5));

        assertThat(lastOf(row).request()).isEqualTo(request);
    }

    @Test
    void aQueuedRequestIsMatchedWithItsLaterOutcome() {
        script(
                LearnTestEvents.event(Kind.ACQUIRE_REQUESTED, null, 0),
                LearnTestEvents.event(Kind.QUEUED, MatrixRow.A4, 0));
        assertThat(lastOf(MatrixRow.A4).reply()).startsWith("none yet");
        script(LearnTestEvents.event(Kind.TIMED_OUT, MatrixRow.A4, 0));

        assertThat(lastOf(MatrixRow.A4).request()).contains("acquire k");
        assertThat(bytes(lastOf(MatrixRow.A4), WireVersion.V0_3)).last().isEqualTo("5401020304050607086b0a");
    }

    @ParameterizedTest
    @CsvSource({
        "QUEUED, A4",
        "GRANTED, A1",
        "GRANTED, A2",
        "GRANTED, A4",
        "TIMED_OUT, A3",
        "TIMED_OUT, A4",
        "BUSY, A5",
        "RELEASED, R1",
        "RELEASED, R2",
        "NOT_CURRENT, R3",
        "NOT_CURRENT, R4",
        "EXPIRED, EXPIRY",
        "WAITER_DROPPED, DISCONNECT",
        "GRANT_RETURNED, DISCONNECT"
    })
    void everyOutcomeHasAnExplanation(Kind kind, MatrixRow row) {
        script(LearnTestEvents.event(kind, row, 5));

        assertThat(lastOf(row).before()).isNotBlank();
        assertThat(lastOf(row).after()).isNotBlank();
        assertThat(lastOf(row).reply()).isNotBlank();
    }

    @Test
    void manyRequestsWithoutOutcomeAreForgottenOldestFirst() {
        script(LearnTestEvents.event(Kind.RELEASE_REQUESTED, null, 1));
        for (long token = 2; token <= 3_000; token++) {
            script(LearnTestEvents.event(Kind.RELEASE_REQUESTED, null, token));
        }
        script(
                LearnTestEvents.event(Kind.RELEASED, MatrixRow.R1, 1),
                LearnTestEvents.event(Kind.RELEASED, MatrixRow.R2, 3_000));

        assertThat(lastOf(MatrixRow.R1).request()).startsWith("unknown; this console has no record");
        assertThat(lastOf(MatrixRow.R2).request()).isEqualTo("release k with token 3000");
    }

    private Map<MatrixRow, Long> counts() {
        return Stream.of(MatrixRow.values())
                .filter(row -> model.count(row) > 0)
                .collect(Collectors.toMap(row -> row, model::count));
    }

    @ParameterizedTest
    @CsvSource({
        "ACQUIRE_REQUESTED, GRANTED, A1",
        "ACQUIRE_REQUESTED, GRANTED, A2",
        "ACQUIRE_REQUESTED, TIMED_OUT, A3",
        "ACQUIRE_REQUESTED, QUEUED, A4",
        "ACQUIRE_REQUESTED, BUSY, A5",
        "RELEASE_REQUESTED, RELEASED, R1",
        "RELEASE_REQUESTED, RELEASED, R2",
        "RELEASE_REQUESTED, NOT_CURRENT, R3",
        "RELEASE_REQUESTED, NOT_CURRENT, R4"
    })
    void oneRequestCountsOne(Kind request, Kind outcome, MatrixRow row) {
        script(LearnTestEvents.event(request, null, 5), LearnTestEvents.event(outcome, row, 5));

        assertThat(counts()).isEqualTo(Map.of(row, 1L));
    }

    @Test
    void aWaitThatTimesOutIsExplainedButNotCountedAgain() {
        script(
                LearnTestEvents.event(Kind.QUEUED, MatrixRow.A4, 0),
                LearnTestEvents.event(Kind.NOT_CURRENT, MatrixRow.R3, 5));
        script(LearnTestEvents.event(Kind.TIMED_OUT, MatrixRow.A4, 0));

        assertThat(model.count(MatrixRow.A4)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"RELEASED, R1", "EXPIRED, EXPIRY", "GRANT_RETURNED, DISCONNECT"})
    void aHandoverCountsOnlyForItsCause(Kind kind, MatrixRow cause) {
        script(LearnTestEvents.event(Kind.QUEUED, MatrixRow.A4, 0));
        script(LearnTestEvents.event(kind, cause, 5), LearnTestEvents.event(Kind.GRANTED, MatrixRow.A4, 6));

        assertThat(counts()).isEqualTo(Map.of(MatrixRow.A4, 1L, cause, 1L));
        assertThat(lastOf(MatrixRow.A4).reply()).startsWith("A, granted with token 6");
    }

    @Test
    void aKeepAliveProbeIsNeitherCountedNorShown() {
        script(LearnTestEvents.event(Kind.GRANTED, MatrixRow.A1, 5));
        script(
                LearnTestEvents.event(Kind.RELEASE_REQUESTED, null, KeepAliveProbe.TOKEN, KeepAliveProbe.KEY),
                LearnTestEvents.event(Kind.NOT_CURRENT, MatrixRow.R4, KeepAliveProbe.TOKEN, KeepAliveProbe.KEY));

        assertThat(counts()).isEqualTo(Map.of(MatrixRow.A1, 1L));
        assertThat(model.lastOf(MatrixRow.R4)).isEmpty();
    }
}
