package io.ticketing.observer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.Holder;
import io.ticketing.observer.proto.KeyState;
import io.ticketing.observer.proto.Waiter;
import org.junit.jupiter.api.Test;

class ClientAddressTest {
    private static final MessageDecoder DECODER = new MessageDecoder(Clock.getDefaultInstance(), 0);
    private static final KeyState NAMED = KeyState.newBuilder()
            .setKey(ByteString.copyFromUtf8("k"))
            .setHolder(Holder.newBuilder().setAddress("[::1]:4000").setTokenName("billing"))
            .addQueue(Waiter.newBuilder().setAddress("10.0.0.1:4001").setTokenName("search"))
            .build();

    @Test
    void theNameComesBeforeTheAddressAndNeedsNoOtherFields() {
        ReportedKey key = DECODER.key(NAMED);

        assertThat(key.holder().address()).isEqualTo("billing@[::1]:4000");
        assertThat(key.queue().get(0).address()).isEqualTo("search@10.0.0.1:4001");
        assertThat(key.otherFields()).isSameAs(KeyState.getDefaultInstance());
    }

    @Test
    void messagesKeepTheNameApartFromTheAddress() {
        Holder holder = MessageEncoder.key(DECODER.key(NAMED)).getHolder();

        assertThat(holder.getAddress()).isEqualTo("[::1]:4000");
        assertThat(holder.getTokenName()).isEqualTo("billing");
    }

    @Test
    void aNameThatNoServerAcceptsIsLeftOut() {
        assertThat(ClientAddress.of("\u001b[2J", "10.0.0.1:4000")).isEqualTo("10.0.0.1:4000");
        assertThat(ClientAddress.of("x".repeat(64), "10.0.0.1:4000")).isEqualTo("10.0.0.1:4000");
        assertThat(ClientAddress.of("billing", "")).isEmpty();
        assertThat(ClientAddress.tokenName("10.0.0.1:4000")).isEmpty();
    }
}
