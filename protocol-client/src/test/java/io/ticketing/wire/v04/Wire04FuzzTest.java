package io.ticketing.wire.v04;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ticketing.wire.ProtocolException;
import io.ticketing.wire.WireFuzzTarget;
import io.ticketing.wire.v04.reply.Reply;
import io.ticketing.wire.v04.request.Acquire;
import io.ticketing.wire.v04.request.Release;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

class Wire04FuzzTest extends WireFuzzTarget {
    @Override
    protected List<byte[]> examples() {
        byte[] hello = written(new ServerHello(true, 2, new byte[ServerHello.NONCE_BYTES]));
        return Stream.concat(frames("0.4").stream(), Stream.of(hello)).toList();
    }

    @Override
    protected boolean read(byte[] input, Path folder) {
        boolean hasRequest = check(RequestDecoder::new, 19 + WireLimits.MAX_SET_BYTES, input);
        boolean hasReply = check(ReplyDecoder::new, 19, input);
        try {
            assertThat(written(ServerHello.read(input))).isEqualTo(input);
            return true;
        } catch (ProtocolException noHello) {
            return hasRequest || hasReply;
        }
    }

    private static byte[] written(ServerHello hello) {
        ByteBuf out = Unpooled.buffer();
        hello.write(out);
        return ByteBufUtil.getBytes(out);
    }

    @Override
    protected void encode(Object message, ByteBuf out) {
        switch (message) {
            case Acquire acquire -> RequestEncoder.encode(acquire, out);
            case Release release -> RequestEncoder.encode(release, out);
            case Reply reply -> ReplyEncoder.encode(reply, out);
            default -> {}
        }
    }
}
