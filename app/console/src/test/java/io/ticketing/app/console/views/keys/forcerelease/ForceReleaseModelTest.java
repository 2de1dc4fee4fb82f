package io.ticketing.app.console.views.keys.forcerelease;

import static io.ticketing.app.operations.state.Observations.held;
import static io.ticketing.app.operations.state.Observations.state;
import static io.ticketing.app.operations.state.Observations.waiter;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.views.keys.forcerelease.ForceReleaseModel.HolderComparison;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.state.Observations;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForceReleaseModelTest {
    private static final Key KEY = Key.of("order:2026-1042");

    private final ForceReleaseModel opened = ForceReleaseModel.of(
                    held(KEY, 5012, 1, "10.0.3.7:1", waiter(2, "10.0.3.8:1")))
            .orElseThrow();

    @Test
    void thereIsNothingToReleaseOfAKeyThatNobodyHolds() {
        assertThat(ForceReleaseModel.of(state(KEY, null, List.of()))).isEmpty();
    }

    @Test
    void theReleaseCarriesTheTokenThatWasSeen() {
        assertThat(opened.isAllowed()).isTrue();
        assertThat(opened.lock()).isEqualTo(new SeenLock(KEY, KeySet.of(KEY), 5012, "10.0.3.7:1"));
    }

    @Test
    void theQueueIsUpdatedWhileTheDialogIsOpen() {
        assertThat(opened.next().map(ObservedWaiter::address)).contains("10.0.3.8:1");
        ForceReleaseModel later =
                opened.with(held(KEY, 5012, 1, "10.0.3.7:1", waiter(3, "10.0.5.2:1"), waiter(4, "x:1")), true);
        assertThat(later.next().map(ObservedWaiter::address)).contains("10.0.5.2:1");
        assertThat(later.waiters()).isEqualTo(2);
    }

    @Test
    void anotherHolderIsNeverReleasedInPlaceOfTheOneThatWasSeen() {
        ForceReleaseModel later = opened.with(held(KEY, 5013, 2, "10.0.3.8:1"), true);
        assertThat(later.compareHolder())
                .isEqualTo(new HolderComparison.HeldByOther(Observations.holder(5013, 2, "10.0.3.8:1")));
        assertThat(later.isAllowed()).isFalse();
        assertThat(later.lock()).isEqualTo(new SeenLock(KEY, KeySet.of(KEY), 5012, "10.0.3.7:1"));
    }

    @Test
    void aSetIsReleasedEntirelyAndItsOtherKeysAreNamed() {
        Key other = Key.of("stock:A");
        ForceReleaseModel set = ForceReleaseModel.of(
                        Observed.inSet(Observed.held("order:2026-1042", 5012, 1), "order:2026-1042", "stock:A"))
                .orElseThrow();

        assertThat(set.lock().otherKeys()).containsExactly(other);
        assertThat(set.lock().keys()).isEqualTo(KeySet.of(KEY, other));
        assertThat(set.lock().fencingToken()).isEqualTo(5012);
    }

    @Test
    void theSameHolderWithANewTokenIsAnotherGrant() {
        assertThat(opened.with(held(KEY, 5013, 1, "10.0.3.7:1"), true).isAllowed())
                .isFalse();
    }

    @Test
    void aRemovedOrFreeKeyLeavesNothingToRelease() {
        assertThat(opened.with(null, true).compareHolder()).isEqualTo(new HolderComparison.Gone());
        assertThat(opened.with(state(KEY, null, List.of()), true).compareHolder())
                .isEqualTo(new HolderComparison.Gone());
        assertThat(opened.with(null, true).isAllowed()).isFalse();
    }

    @Test
    void nothingIsReleasedBasedOnStaleDataFromASilentLink() {
        ReportedKey last = held(KEY, 5012, 1, "10.0.3.7:1");
        assertThat(opened.with(last, false).compareHolder()).isEqualTo(new HolderComparison.Unseen());
        assertThat(opened.with(last, false).isAllowed()).isFalse();
        assertThat(opened.with(last, false).with(last, true).isAllowed()).isTrue();
    }

    @Test
    void aKeyThatIsMissingDuringAnOutageIsNotReportedAsFree() {
        assertThat(opened.with(null, false).compareHolder()).isEqualTo(new HolderComparison.Unseen());
    }

    @Test
    void releaseIsAllowedAgainWhenTheSameTokenReappears() {
        assertThat(opened.with(null, true)
                        .with(held(KEY, 5012, 1, "10.0.3.7:1"), true)
                        .isAllowed())
                .isTrue();
    }
}
