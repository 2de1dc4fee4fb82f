package io.ticketing.observer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.problem.ProblemDecoder;
import io.ticketing.recording.Block;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.SignalBlock;
import io.ticketing.recording.SignalEntry;
import io.ticketing.testing.FuzzTarget;
import io.ticketing.testing.PipelineErrors;
import io.ticketing.wire.Channels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Checks that, whatever a server sends, the observer session continues or ends with one reason, and that everything it
 * reports can be written to a recording and read back.
 */
class ObserverClientFuzzTest extends FuzzTarget {
    private static final String KEY = """
            { key: 'a' holding: 1 waiters: 1 longest_wait_millis: 4 since_change_millis: 5 last_row: 4 set_keys: ['a', 'b']
              holder { fencing_token: 1 owner: 2 address: 'h:1' lease_millis: 9 lease_remaining_millis: 8 wire: '0.4' }
              queue { owner: 3 waited_millis: 4 wait_remaining_millis: 5 set_keys: 'a' } }""";

    @Override
    protected List<byte[]> examples() throws IOException {
        List<byte[]> examples = new ArrayList<>();
        for (String reply : List.of(
                "snapshot { generation: 1 last: true keys_in_all: 1 keys " + KEY + " }",
                "delta { generation: 1 gone: 'b' changes: 3 changed " + KEY + " }",
                "events { generation: 1 missed: 1 next_sequence: 3 events { sequence: 2 kind: 4 row: 1 cause: 6 keys: 'a' } }",
                "figures { role: 1 term: 2 followers { slot: 1 } }",
                "pong { id: 1 clock { monotonic_nanos: 5 wall_millis: 6 } }",
                "history { start_nanos: 1 data: 'x' }",
                "refused { reason: 5 text: 'It stops.' }")) {
            examples.add(Channels.join(List.of(
                    ObserverFixture.frame(ObserverFixture.welcome("life")),
                    ObserverFixture.frame(TextFormat.parse(reply, ObserverReply.class)))));
        }
        return examples;
    }

    @Override
    protected boolean read(byte[] input, Path folder) throws IOException {
        ObserverFixture session = new ObserverFixture();
        PipelineErrors errors = PipelineErrors.of(session.channel);
        for (byte[] piece : Channels.byteByByte(input)) {
            if (session.channel.isOpen()) {
                session.sendReply(piece);
            }
        }
        session.passMillis(300);
        session.channel.finishAndReleaseAll();

        errors.assertOnlyDeclared();
        assertThat(session.refusals.size() + session.losses.size()).isOne();
        assertThat(session.all(Signal.Connected.class)).as("each starts timers").hasSizeLessThan(2);
        if (session.signals.isEmpty()) {
            return false;
        }
        SignalBlock block = SignalBlock.of(
                true,
                0,
                session.signals.stream()
                        .map(signal -> new SignalEntry(0, ObserverFixture.ADDRESS, signal))
                        .toList());
        // The first round of writing and reading may drop what a recording cannot hold.
        SignalBlock read = recorded(block);
        assertThat(read.entries())
                .extracting(entry -> entry.signal().kind())
                .isEqualTo(session.signals.stream().map(Signal::kind).toList());
        assertThat(recorded(read)).isEqualTo(read);
        return true;
    }

    private static SignalBlock recorded(SignalBlock block) throws IOException {
        byte[] bytes = RecordingFormat.encode(block);
        return RecordingFormat.CURRENT.decode(
                Arrays.copyOfRange(bytes, Block.HEAD_BYTES, bytes.length), 0, ProblemDecoder.VERBATIM);
    }
}
