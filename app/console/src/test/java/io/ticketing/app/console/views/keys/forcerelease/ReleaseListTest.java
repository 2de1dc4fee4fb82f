package io.ticketing.app.console.views.keys.forcerelease;

import static io.ticketing.app.operations.state.Observations.held;
import static io.ticketing.app.operations.state.Observations.state;
import static io.ticketing.app.operations.state.Observations.waiter;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.state.clients.HolderStates;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReleaseListTest {
    private static final Key KEY = Key.of("order:2026-1042");
    private static final ReportedKey SEEN = held(KEY, 5012, 1, "10.0.3.7:1", waiter(2, "10.0.3.8:1"));
    private static final SeenLock LOCK = new SeenLock(KEY, KeySet.of(KEY), 5012, "10.0.3.7:1");

    private final ReleaseList opened = listOf(SEEN);

    private static ReleaseList listOf(ReportedKey seen) {
        return read(ListedLock.unread(SeenLock.of(seen).orElseThrow()), seen, false);
    }

    private static ReleaseList read(ListedLock row, ReportedKey now, boolean isKeyOurs) {
        return ReleaseList.of(
                List.of(row.at(Optional.ofNullable(now), Optional.empty(), isKeyOurs)),
                HolderStates.among(Stream::empty));
    }

    private ReleaseList later(ReportedKey now) {
        return read(opened.first(), now, false);
    }

    private static Standing whileLive(ReleaseList list) {
        return Standing.of(list, false, true);
    }

    @Test
    void theReleaseCarriesTheTokenThatWasSeen() {
        assertThat(whileLive(opened).allowsRelease()).isTrue();
        assertThat(opened.locks()).containsExactly(LOCK);
    }

    @Test
    void theQueueIsUpdatedWhileTheDialogIsOpen() {
        ReleaseList later = later(held(KEY, 5012, 1, "10.0.3.7:1", waiter(3, "10.0.5.2:1"), waiter(4, "x:1")));
        assertThat(later.first().held().orElseThrow().queue())
                .extracting(ObservedWaiter::address)
                .startsWith("10.0.5.2:1");
        assertThat(later.stakes().waiters()).isEqualTo(2);
    }

    @Test
    void anotherHolderIsNeverReleasedInPlaceOfTheOneThatWasSeen() {
        ReleaseList later = later(held(KEY, 5013, 2, "10.0.3.8:1"));
        assertThat(whileLive(later).allowsRelease()).isFalse();
        assertThat(later.locks()).containsExactly(LOCK);
        assertThat(later.first().lastHolder()).contains(SEEN.holder());
    }

    @Test
    void aSetIsReleasedEntirelyAndItsOtherKeysAreNamed() {
        Key other = Key.of("stock:A");
        SeenLock set = listOf(Observed.inSet(Observed.held("order:2026-1042", 5012, 1), "order:2026-1042", "stock:A"))
                .first()
                .lock();

        assertThat(set.otherKeys()).containsExactly(other);
        assertThat(set.keys()).isEqualTo(KeySet.of(KEY, other));
        assertThat(set.fencingToken()).isEqualTo(5012);
    }

    @Test
    void theSameHolderWithANewTokenIsAnotherGrant() {
        assertThat(whileLive(later(held(KEY, 5013, 1, "10.0.3.7:1")))).isEqualTo(Standing.ENDED);
    }

    @Test
    void aRemovedOrFreeKeyLeavesNothingToRelease() {
        assertThat(whileLive(later(null))).isEqualTo(Standing.ENDED);
        assertThat(whileLive(later(state(KEY, null, List.of())))).isEqualTo(Standing.ENDED);
    }

    @Test
    void nothingIsReleasedBasedOnStaleDataFromASilentLink() {
        assertThat(Standing.of(opened, false, false).allowsRelease()).isFalse();
    }

    @Test
    void aKeyThatIsMissingDuringAnOutageIsNotReportedAsFree() {
        assertThat(Standing.of(later(null), false, false)).isEqualTo(Standing.STALE);
    }

    @Test
    void releaseIsAllowedAgainWhenTheSameTokenReappears() {
        assertThat(whileLive(read(later(null).first(), SEEN, false))).isEqualTo(Standing.HELD);
    }

    @Test
    void anOwnLockThatHasEndedIsStillOwnButCannotBeReleased() {
        ReleaseList ended = read(read(opened.first(), SEEN, true).first(), null, false);
        assertThat(ended.first().isOwn()).isTrue();
        assertThat(ended.stakes().own()).isEmpty();
        assertThat(whileLive(ended)).isEqualTo(Standing.ENDED);
    }

    @Test
    void aTypedLockGetsItsHoldersAddressForTheAudit() {
        assertThat(read(ListedLock.unread(new SeenLock(KEY, 5012)), SEEN, false).locks())
                .containsExactly(LOCK);
    }
}
