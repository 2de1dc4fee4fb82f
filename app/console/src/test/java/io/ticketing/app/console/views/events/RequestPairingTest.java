package io.ticketing.app.console.views.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.views.events.RequestScript.Request;
import io.ticketing.app.operations.columns.events.EventFormatter;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Outage;
import io.ticketing.app.operations.state.ResumedWaits;
import io.ticketing.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestPairingTest {
    private final RequestScript script = new RequestScript();
    private final RequestPairing pairing = new RequestPairing();
    private final List<EventRow> rows = new ArrayList<>();
    private long position;

    private List<String> paired() {
        List<EventLine> lines = script.take();
        rows.addAll(pairing.add(lines, position));
        position += lines.size();
        return RequestScript.described(rows);
    }

    private static EventLine outage(Problem what, long afterMillis) {
        return new EventLine.OfOutage(new Outage(what, RequestScript.WALL_MILLIS + afterMillis));
    }

    @Test
    void anAcquireAndAReleaseAreOneRowEach() {
        script.request(1, 7, "k").arrives().isGranted(5);
        script.after(20).request(1, 7, "k").asksToRelease(5).releases(5);
        script.request(1, 7, "k").asksToRelease(5).isNotHeld(5);

        assertThat(paired()).containsExactly("GRANTED [1, 2]", "RELEASED [3, 4]", "NOT_HELD [5, 6]");
        assertThat(pairing.hasOpen()).isFalse();
    }

    @Test
    void aRefusedTryIsNotATimeout() {
        script.request(1, 7, "k").waitingUpTo(0).arrives().isRefused();
        script.request(2, 8, "k").arrives().queues().timesOut();

        assertThat(paired()).containsExactly("REFUSED_TRY [1, 2]", "TIMED_OUT [3, 4, 5]");
    }

    @Test
    void aWaitingRequestIsOneRowThatLaterGetsItsOutcome() {
        Request waiter = script.request(1, 7, "k").arrives().queues();
        assertThat(paired()).containsExactly("WAITING [1, 2]");
        assertThat(pairing.takeChanged()).isEmpty();

        script.after(1_200);
        waiter.isHanded(6);

        assertThat(paired()).containsExactly("GRANTED [1, 2, 3]");
        assertThat(pairing.takeChanged()).containsExactly(rows.getFirst());
    }

    @Test
    void aLeaderAnswersSeveralRequestsAfterAllHaveArrived() {
        Request first = script.request(1, 7, "a").arrives();
        Request second = script.request(2, 7, "a").arrives();
        Request set = script.request(1, 7, "a", "b").arrives();
        assertThat(paired()).containsExactly("PENDING [1]", "PENDING [2]", "PENDING [3]");

        first.isGranted(5);
        second.queues();
        set.queues();
        script.after(50);
        set.disconnects();

        assertThat(paired()).containsExactly("GRANTED [1, 4]", "WAITING [2, 5]", "DISCONNECTED [3, 6, 7]");
    }

    @Test
    void requestIdsTellApartRequestsThatAreOtherwiseEqual() {
        script.request(1, 7, "a", "b").withId(1).arrives().queues();
        Request second = script.request(1, 7, "a", "b").withId(2).arrives().queues();
        script.after(9_750);
        second.timesOut();

        assertThat(paired()).containsExactly("WAITING [1, 2]", "TIMED_OUT [3, 4, 5]");
    }

    @Test
    void withARepeatedOwnerAGrantGoesToTheOldestWaiterAndATimeoutToTheWaitThatEnded() {
        Request first = script.request(1, 7, "k").arrives().queues();
        script.request(1, 7, "k").arrives().queues();
        Request brief = script.request(1, 7, "k").waitingUpTo(1).arrives().queues();
        script.after(1_000);
        brief.timesOut();
        first.isHanded(5);

        assertThat(paired()).containsExactly("GRANTED [1, 2, 8]", "WAITING [3, 4]", "TIMED_OUT [5, 6, 7]");
    }

    @Test
    void aRefusalThatOvertakesAnUncommittedRequestBelongsToTheNewerRequest() {
        Request first = script.request(1, 7, "k").arrives();
        script.request(1, 7, "k").arrives().isBusy();
        first.isGranted(5);

        assertThat(paired()).containsExactly("GRANTED [1, 4]", "BUSY [2, 3]");
    }

    @Test
    void anExpiryHasItsOwnRowAndNamesTheHolder() {
        script.request(3, 7, "k").arrives().isGranted(5).expires(5);

        assertThat(paired()).containsExactly("GRANTED [1, 2]", "EXPIRED [3]");
        assertThat(rows.getLast().client()).isEqualTo("10.0.3.3:4000");
    }

    @Test
    void afterAGapAWaitIsUnknownUntilItsOwnOutcomeArrives() {
        Request waiter = script.request(1, 7, "k").arrives().queues();
        script.miss(() -> script.request(2, 8, "other").arrives().isGranted(4));
        assertThat(paired()).containsExactly("UNKNOWN [1, 2]", "marker");

        script.after(3_000);
        waiter.isHanded(5);

        assertThat(paired()).containsExactly("GRANTED [1, 2, 5]", "marker");
    }

    @Test
    void aWaitDoesNotGetTheOutcomeOfARetryThatBeganInAGap() {
        Request first = script.request(1, 7, "k").waitingUpTo(1).arrives().queues();
        Request retry = script.after(1_000).request(1, 7, "k");
        script.miss(() -> {
            first.timesOut();
            retry.arrives().queues();
        });
        script.after(400);
        retry.isHanded(5);

        assertThat(paired()).containsExactly("UNKNOWN [1, 2]", "marker", "GRANTED [6]");
    }

    @Test
    void anUnansweredRequestDoesNotGetTheReplyToAQuickRetryThatBeganInAGap() {
        Request first = script.request(1, 7, "k").arrives();
        Request retry = script.after(10).request(1, 7, "k");
        script.miss(() -> {
            first.isBusy();
            retry.arrives();
        });
        retry.isGranted(5);

        assertThat(paired()).containsExactly("UNKNOWN [1]", "marker", "GRANTED [4]");
    }

    @Test
    void aWaitSurvivesAJumpOfTheWallClockAndALostConnection() {
        Request waiter = script.request(1, 7, "k").arrives().queues();
        script.mark(outage(AppProblem.of("outage.lost", "n2"), 0));
        assertThat(paired()).startsWith("WAITING [1, 2]");

        script.after(500).setWallClockForward(3_600_000);
        waiter.isHanded(5);

        assertThat(paired()).containsExactly("GRANTED [1, 2, 3]", "marker");
    }

    @Test
    void noEventOfAnotherNodeOrOfARestartedServerEndsAnEarlierRequest() {
        for (EventLine marker : List.of(new EventLine.Source("n1", 0), outage(AppProblem.of("outage.restart"), 0))) {
            Request waiter = script.request(1, 7, "k").withId(1).arrives().queues();
            script.mark(marker);
            waiter.isHanded(5);
        }

        assertThat(paired())
                .containsExactly("UNKNOWN [1, 2]", "marker", "GRANTED [3]", "UNKNOWN [4, 5]", "marker", "GRANTED [6]");
    }

    @Test
    void aLeaderThatIsElectedAgainHasLostOnlyTheWaitersOfItsEarlierTerm() {
        script.request(1, 7, "k").arrives().queues();
        script.after(900).request(2, 7, "k").arrives().queues();
        script.mark(outage(AppProblem.of("outage.elected", "n0", "3"), 800));

        assertThat(paired()).containsExactly("UNKNOWN [1, 2]", "WAITING [3, 4]", "marker");
    }

    @Test
    void aWaitThatEndsWithoutAnEventBecomesUnknownAndNotATimeout() {
        script.request(1, 7, "k").arrives().queues();
        paired();

        pairing.doubtOverdue(script.after(11_000).nowNanos());
        assertThat(paired()).containsExactly("WAITING [1, 2]");
        pairing.doubtOverdue(script.after(5_000).nowNanos());
        assertThat(paired()).containsExactly("UNKNOWN [1, 2]");
    }

    @Test
    void theNumberOfFollowedRequestsIsBounded() {
        Request oldest = script.request(1, 0, "k").arrives();
        for (int owner = 1; owner <= RequestPairing.MAX_OPEN + RequestPairing.MAX_DOUBTED; owner++) {
            script.request(1, owner, "k").arrives();
        }
        oldest.isGranted(5);

        List<String> all = paired();
        assertThat(all.getFirst()).isEqualTo("UNKNOWN [1]");
        assertThat(all.getLast()).startsWith("GRANTED");
        assertThat(all.stream().filter(row -> row.startsWith("PENDING")).count())
                .isEqualTo(RequestPairing.MAX_OPEN);
    }

    @Test
    void aKeepAliveIsNotAFailedRelease() {
        script.request(1, 7, "ticketing:keep-alive").asksToRelease(-1).isNotHeld(-1);
        script.request(1, 7, "k").asksToRelease(-1).isNotHeld(-1);

        assertThat(paired()).containsExactly("KEEP_ALIVE [1, 2]", "NOT_HELD [3, 4]");
        assertThat(new RequestRowColumns(new ResumedWaits(), _ -> false).line(rows.getFirst(), 0, NameTable.EMPTY))
                .endsWith("\tkeep-alive\t\t\t");
        assertThat(new EventFormatter().describe(rows.getFirst().latest())).startsWith("keep-alive");
    }

    @Test
    void aCopiedRowHasEveryColumn() {
        Request waiter = script.request(1, 7, "a", "b").arrives().queues();
        paired();
        RequestRowColumns columns = new RequestRowColumns(new ResumedWaits(), _ -> false);
        assertThat(columns.line(rows.getFirst(), script.after(2_400).nowNanos(), NameTable.EMPTY))
                .endsWith("\tacquire\ta + b\t10.0.3.1:4000\twaiting\t2 s\t\t");

        waiter.isHanded(5).asksToRelease(5).releases(5);
        paired();

        assertThat(rows.stream()
                        .map(row -> columns.line(row, 0, NameTable.EMPTY).split("\t", 2)[1]))
                .containsExactly(
                        "acquire\ta + b\t10.0.3.1:4000\tgranted\t2.4 s\t\t5",
                        "release\ta + b\t10.0.3.1:4000\treleased\t\t1.5 s\t5");
    }
}
