package io.ticketing.observer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.Holder;
import io.ticketing.observer.proto.KeyState;
import org.junit.jupiter.api.Test;

class InheritedHolderTest {
    private static final Holder SENT = Holder.newBuilder()
            .setFencingToken(5)
            .setWire("0.3")
            .setInheritedAddress("10.0.3.7:4000")
            .setInheritedTokenName("billing")
            .build();

    private final ReportedKey key = new MessageDecoder(Clock.getDefaultInstance(), 0)
            .key(KeyState.newBuilder()
                    .setKey(ByteString.copyFromUtf8("k"))
                    .setHolder(SENT)
                    .build());

    @Test
    void itHasItsAddressAndIsNeitherConnectedNorGone() {
        assertThat(key.holder().address()).isEqualTo("billing@10.0.3.7:4000");
        assertThat(key.holder().presence()).isEqualTo(ObservedHolder.Presence.NOT_SEEN);
        assertThat(key.holder().openConnection()).isZero();
    }

    @Test
    void itIsRecordedAsItWasSent() {
        assertThat(MessageEncoder.key(key).getHolder()).isEqualTo(SENT);
    }
}
