package io.ticketing.net;

import io.netty.channel.ChannelId;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A socket channel whose id is a serial number. Netty's default id contains the machine's hardware address, and Netty logs a warning
 * when the machine has only a loopback interface. The system property that avoids this belongs to the application, not to a library.
 */
final class NumberedSocketChannel extends NioSocketChannel {
    private static final AtomicLong LAST_NUMBER = new AtomicLong();

    @Override
    protected ChannelId newId() {
        return new Id(LAST_NUMBER.incrementAndGet());
    }

    private record Id(long number) implements ChannelId {
        @Override
        public String asShortText() {
            return Long.toHexString(number);
        }

        @Override
        public String asLongText() {
            return "ticketing-" + asShortText();
        }

        @Override
        public int compareTo(ChannelId other) {
            return asLongText().compareTo(other.asLongText());
        }
    }
}
