package io.ticketing.observer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalInfo;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.observer.proto.WriteJournal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the journal's messages on the connections of one session. */
class JournalExchangeTest {
    private static final byte[] TOKEN = "secret".getBytes(StandardCharsets.UTF_8);

    private final List<ObserverRequest> sent = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private final JournalExchange exchange = new JournalExchange(sent::add);

    private void read() {
        exchange.read(JournalDepth.JOURNAL_DEPTH_EVERYTHING, new JournalSession.Listener() {
            @Override
            public void connected(Welcome welcome) {
                told.add("connected");
            }

            @Override
            public void read(JournalPart part, long asOfNanos) {}

            @Override
            public void answered(JournalReceipt receipt) {}

            @Override
            public void disconnected() {
                told.add("disconnected");
            }
        });
    }

    private static Welcome withChallenge(String challenge) {
        return Welcome.newBuilder()
                .setJournal(JournalInfo.newBuilder().setChallenge(ByteString.copyFromUtf8(challenge)))
                .build();
    }

    @Test
    void eachConnectionIsAskedOnceAlsoIfItCameBeforeTheReader() {
        exchange.connected(withChallenge("first"));
        read();
        exchange.disconnected();
        exchange.disconnected();
        exchange.connected(withChallenge("second"));

        assertThat(sent).hasSize(2).allMatch(ObserverRequest::hasReadJournal);
        assertThat(told).containsExactly("connected", "disconnected", "connected");
    }

    @Test
    void aWriteProvesTheTokenForItsOwnConnectionAndIsDroppedWithoutOne() {
        exchange.connected(withChallenge("first"));
        exchange.disconnected();
        exchange.write(WriteJournal.newBuilder().setId(1).build(), TOKEN);
        exchange.connected(withChallenge("second"));
        exchange.write(WriteJournal.newBuilder().setId(2).build(), TOKEN);

        assertThat(sent)
                .extracting(request -> request.getWriteJournal().getProof())
                .containsExactly(JournalRules.proof(TOKEN, ByteString.copyFromUtf8("second")));
    }
}
