package io.ticketing.app.console.views.keys.acquire;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.protocol.Key;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShownRequestsTest {
    private final ShownRequests shown = new ShownRequests(entry -> entry.id() == 1);

    private static RequestEntry open(long id) {
        return RequestEntry.acquire(id, Key.of("job"), 10, 30, id, 0);
    }

    private static RequestEntry ended(long id) {
        return open(id).ended(new RequestStatus.TimedOut(), 1);
    }

    private List<Long> lines(boolean isInUse, RequestEntry... all) {
        return shown.update(List.of(all), isInUse).stream()
                .map(RequestEntry::id)
                .toList();
    }

    @Test
    void theNewestRequestsAndThoseThatBlockOthersAreShown() {
        assertThat(lines(false, open(5), open(4), open(3), open(2), open(1))).containsExactly(1L, 4L, 5L);
    }

    @Test
    void noRequestTakesTheLineUnderThePointer() {
        lines(false, open(4), open(3), open(2), open(1));
        assertThat(lines(true, open(4), ended(3), open(2), open(1))).containsExactly(1L, 3L, 4L);
        assertThat(lines(false, open(4), ended(3), open(2), open(1))).containsExactly(1L, 2L, 4L);
    }

    @Test
    void anOutcomeStaysUntilItIsReplacedOrDismissed() {
        lines(false, open(1));
        assertThat(lines(false, ended(1))).containsExactly(1L);
        assertThat(lines(false, ended(2), ended(1))).containsExactly(2L);
        shown.dismissEnded();
        assertThat(lines(false, ended(2), ended(1))).isEmpty();
    }

    @Test
    void aFullBarStillShowsTheOutcomeOfTheNewestRequest() {
        lines(false, open(4), open(3), open(2), open(1));
        assertThat(lines(false, ended(4), open(3), open(2), open(1))).contains(4L);
    }
}
