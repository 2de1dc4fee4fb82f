package io.ticketing.app.console.views.keys.own;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ShownRequestsTest {
    private static final long NOW = TimeUnit.SECONDS.toNanos(20);

    private final ShownRequests shown = new ShownRequests(line -> line.id() == 1);

    private static RequestEntry open(long id) {
        return RequestEntry.acquire(id, Key.of("job"), 10, 30, id, 0);
    }

    private static RequestEntry ended(long id) {
        return open(id).ended(new RequestStatus.TimedOut(), 1);
    }

    private static RequestEntry granted(long id, int leaseSeconds) {
        return RequestEntry.acquire(id, Key.of("job"), 10, leaseSeconds, id, 0)
                .ended(new RequestStatus.Granted(100 + id, true), 1);
    }

    private List<Long> lines(boolean isInUse, RequestEntry... all) {
        return shown.update(OwnLine.of(List.of(all), NOW), 3, isInUse).stream()
                .map(OwnLine::id)
                .toList();
    }

    @Test
    void theNewestRequestsAndThoseThatBlockOthersAreShown() {
        assertThat(lines(false, open(5), open(4), open(3), open(2), open(1))).containsExactly(1L, 4L, 5L);
    }

    @Test
    void aLossAndALeaseThatEndsComeBeforeNewerRequests() {
        assertThat(lines(false, open(6), open(5), open(4), granted(3, 25), granted(2, 10), open(1)))
                .containsExactly(2L, 3L, 6L);
    }

    @Test
    void theLatestLossesAndTheFirstLeasesToEndAreShown() {
        assertThat(lines(false, open(9), granted(5, 5), granted(4, 6), granted(3, 15), granted(2, 12)))
                .containsExactly(2L, 3L, 9L);
        assertThat(lines(false, open(19), granted(15, 900), granted(14, 800), granted(13, 100), granted(12, 200)))
                .containsExactly(12L, 13L, 19L);
    }

    @Test
    void noRequestTakesTheLineUnderThePointer() {
        lines(false, open(4), open(3), open(2), open(1));

        assertThat(lines(true, open(4), ended(3), open(2), open(1))).containsExactly(1L, 3L, 4L);
        assertThat(lines(false, open(4), ended(3), open(2), open(1))).containsExactly(1L, 2L, 4L);
    }

    @Test
    void aReleaseTakesTheLineOfItsLock() {
        RequestEntry lock = granted(1, 600);
        lines(false, granted(2, 600), lock);
        RequestEntry release = RequestEntry.release(3, RequestEntry.Kind.RELEASE, lock.key(), 101, "", 0)
                .withOrigin(origin -> origin.releasing(lock));

        assertThat(lines(true, release, granted(2, 600), lock)).containsExactly(1L, 2L);
    }

    @Test
    void anOutcomeStaysUntilItIsReplacedOrDismissed() {
        lines(false, open(1));

        assertThat(lines(false, ended(1))).containsExactly(1L);
        assertThat(lines(false, ended(2), ended(1))).containsExactly(2L);
        shown.dismiss(_ -> true);
        assertThat(lines(false, ended(2), ended(1))).isEmpty();
    }

    @Test
    void aFullBarStillShowsTheOutcomeOfTheNewestRequest() {
        lines(false, open(4), open(3), open(2), open(1));

        assertThat(lines(false, ended(4), open(3), open(2), open(1))).contains(4L);
    }
}
