package io.ticketing.wire.v03;

import io.netty.buffer.ByteBuf;
import io.ticketing.protocol.Key;
import io.ticketing.wire.WireFuzzTarget;
import io.ticketing.wire.v03.reply.Reply;
import io.ticketing.wire.v03.reply.Skipped;
import io.ticketing.wire.v03.request.Acquire;
import io.ticketing.wire.v03.request.Release;
import java.nio.file.Path;
import java.util.List;

class Wire03FuzzTest extends WireFuzzTarget {
    @Override
    protected List<byte[]> examples() {
        return frames("0.3");
    }

    @Override
    protected boolean read(byte[] input, Path folder) {
        boolean hasRequest = check(RequestDecoder::new, 13 + Key.MAX_BYTES + 1, input);
        return check(ReplyDecoder::new, 17 + WireLimits.MAX_REPLY_TEXT_BYTES + 1, input) || hasRequest;
    }

    @Override
    protected void encode(Object message, ByteBuf out) {
        switch (message) {
            case Acquire acquire -> RequestEncoder.encode(acquire, out);
            case Release release -> RequestEncoder.encode(release, out);
            case Skipped _ -> {}
            // A text that was not valid UTF-8 cannot be encoded back to its original bytes.
            case Reply reply when !reply.toString().contains("\uFFFD") -> ReplyEncoder.encode(reply, out);
            default -> {}
        }
    }
}
