package io.ticketing.app.operations.state;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.wire.v04.RequestEncoder;
import io.ticketing.wire.v04.request.Acquire;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestEvidenceTest {
    private static RequestEntry asked(long owner) {
        return RequestEntry.acquire(1, Key.of("k"), 10, 30, owner, 0);
    }

    private static ObservedHolder holder(long token, long owner, long second) {
        return new ObservedHolder(
                token, owner, 7, "10.0.0.1:4000", 30_000, (second + 30) * SECOND, second * SECOND, WireVersion.V0_3);
    }

    @ParameterizedTest
    @CsvSource({"-7, 5, true", "1, 5, false", "-7, 3600, false"})
    void aLostReplyClaimsNoLockThatMayBeAnotherPrograms(long owner, long second, boolean isOwn) {
        RequestEntry lost = lost(asked(owner));
        assertThat(RequestEvidence.byHolder(lost, holder(12, owner, second), true)
                        .isHeld())
                .isEqualTo(isOwn);
    }

    @Test
    void aCancellationClaimsNoLockOfAWaiterWithTheSameOwner() {
        RequestEntry waiting = RequestEvidence.byHolder(asked(-7), holder(12, -7, 1), true);
        assertThat(waiting.ended(new RequestStatus.Cancelled(), 2 * SECOND).status())
                .isEqualTo(new RequestStatus.Cancelled());
    }

    @ParameterizedTest
    @CsvSource({"V0_3, 41000000000000000c00000000000000016b0a", "V0_4, 4100100000000000000001000000000000000c"})
    void aGrantThatCrossedTheCancellationIsHeldWhileTheServerReportsIt(WireVersion wire, String reply) {
        RequestEntry crossed = asked(1).withFrame(
                        new RequestEntry.Frame(false, wire, HexFormat.of().parseHex(reply)))
                .ended(new RequestStatus.Cancelled(), SECOND);
        assertThat(crossed.status()).isEqualTo(new RequestStatus.Granted(12, false));
        RequestEntry unreleased = RequestEvidence.byHolder(crossed, holder(12, 99, 1), true);
        assertThat(unreleased.isHeld()).isTrue();
        assertThat(RequestEvidence.byHolder(unreleased, holder(13, 1, 1), true).isHeld())
                .isFalse();
    }

    @Test
    void aLostReplyClaimsNoLockOfTheClientWhoseOwnerWasCopied() {
        RequestEntry lost = lost(asked(-7).withTypedOwner());

        assertThat(RequestEvidence.byHolder(lost, holder(12, -7, 5), true)).isEqualTo(lost);
    }

    @ParameterizedTest
    @CsvSource({"3, true", "4, false"})
    void aLostReplyOfWire04StaysUnknownIfTheHolderHasItsRequestId(long holdersId, boolean isUnknown) {
        ByteBuf bytes = Unpooled.buffer();
        RequestEncoder.encode(new Acquire(3, 10, 30, KeySet.of(Key.of("k"))), bytes);
        RequestEntry lost =
                lost(asked(-7).withFrame(new RequestEntry.Frame(true, WireVersion.V0_4, ByteBufUtil.getBytes(bytes))));

        assertThat(RequestEvidence.bySnapshot(lost, holder(12, (9L << 32) + holdersId, 1))
                        .status())
                .isEqualTo(isUnknown ? lost.status() : new RequestStatus.NotHeld());
    }

    @Test
    void anIncompleteGrantYieldsNoToken() {
        RequestEntry cut = asked(1).withFrame(new RequestEntry.Frame(
                false, WireVersion.V0_3, HexFormat.of().parseHex("41000000000000000c")));

        assertThat(cut.ended(new RequestStatus.Cancelled(), SECOND).status()).isEqualTo(new RequestStatus.Cancelled());
    }

    private static RequestEntry lost(RequestEntry asked) {
        return asked.ended(new RequestStatus.Unknown(AppProblem.of("unconnected")), SECOND);
    }
}
