package io.ticketing.server.observer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.StateFilter;
import io.ticketing.testing.FuzzTarget;
import io.ticketing.testing.PipelineErrors;
import io.ticketing.wire.Channels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that an observer gets valid frames whatever it sends, and that a second observer still sees the correct table.
 */
class ObserverPortFuzzTest extends FuzzTarget {
    @Override
    protected List<byte[]> examples() throws IOException {
        List<byte[]> frames = new ArrayList<>();
        List<byte[]> examples = new ArrayList<>();
        for (String request : List.of(
                "hello { protocol_version: 1 observer_name: 'anna' }",
                "subscribe { generation: 1 figures_every_millis: 100 deltas_every_millis: 4000000000 state {}"
                        + " events { key_prefix: 'a' keys: 'a' rows: 1 from_sequence: 2 } }",
                "watch_queues { keys: 'a' limit: 4000000000 }",
                "subscribe { state { key_prefix: 'a' contended_only: true first_count: 1 order: 1 } }",
                "ping { id: 1 }",
                "read_journal { depth: 2 }",
                "write_journal { id: 1 entries { id: 'a' written_millis: 1000000 release { key: 'a' } }"
                        + " entries { id: 'b' written_millis: 1 sender { host: 'h' } incident { subject: 's' } } }",
                "read_history { age_millis: 1 reach_millis: 2 max_bytes: 3 newest_format: 2 }")) {
            frames.add(Observer.frame(TextFormat.parse(request, ObserverRequest.class)));
            examples.add(Channels.join(frames));
        }
        return examples;
    }

    @Override
    protected boolean read(byte[] input, Path folder) {
        try (HubFixture fixture = new HubFixture(4, ObserverToken.NONE)) {
            long token = fixture.hold(1, 60, "a", "ab");
            fixture.acquire(2, 2, 60, 60, "a");
            Observer other = fixture.observer();
            other.subscribe(StateFilter.newBuilder());
            Observer fuzzed = fixture.beforeHandshake();
            PipelineErrors errors = PipelineErrors.of(fuzzed.channel);

            fuzzed.sendBytes(input);
            fixture.runJournalThread();
            fixture.pass(0.5);
            fixture.release(token, "a", "ab");
            fixture.pass(0.5);

            errors.assertOnlyDeclared();
            other.read();
            assertThat(other.keyTexts()).containsExactly("a");
            assertThat(other.key("a").getHolder().getOwner()).isEqualTo(2);
            return fuzzed.read().stream().anyMatch(ObserverReply::hasWelcome);
        }
    }
}
