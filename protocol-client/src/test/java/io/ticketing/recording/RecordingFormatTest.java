package io.ticketing.recording;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.ticketing.observer.MessageDecoder;
import io.ticketing.observer.MessageEncoder;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.SignalKind;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.Event;
import io.ticketing.observer.proto.EventKind;
import io.ticketing.observer.proto.Holder;
import io.ticketing.observer.proto.KeyState;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Waiter;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemDecoder;
import io.ticketing.problem.ProblemSentences;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import io.ticketing.recording.proto.Address;
import io.ticketing.recording.proto.Entry;
import io.ticketing.recording.proto.Events;
import io.ticketing.recording.proto.RecordedEvent;
import io.ticketing.recording.proto.RecordedKey;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecordingFormatTest {
    private static final HostPort NODE = new HostPort("db7", 5325);
    private static final long NOW = 5_000_000_123L;
    private static final MessageDecoder DECODER = new MessageDecoder(
            Clock.newBuilder()
                    .setMonotonicNanos(999_999_999)
                    .setWallMillis(1_700_000_000_000L)
                    .build(),
            NOW);

    private static final ProblemDecoder BY_CODE = new ProblemDecoder() {
        @Override
        public Problem fromCode(String code, List<Object> parts, String english) {
            return Problem.of(code, parts.toArray());
        }

        @Override
        public Problem fromSentence(String sentence) {
            return ProblemSentences.problemOf(sentence);
        }
    };

    @Test
    void everyKindOfSignalIsReadAsItWasWritten() throws IOException {
        Signal[] signals = everyKindOfSignal();

        assertThat(signals).extracting(Signal::kind).containsExactly(SignalKind.values());
        assertThat(recorded(signals)).containsExactly(signals);
    }

    @Test
    void everyKindOfSignalIsReadFromFormat1() throws IOException {
        try (InputStream file = getClass().getResourceAsStream("every-signal-in-format-1.rec")) {
            file.skipNBytes(RecordingHeader.BYTES);

            assertThat(RecordingFormat.V1.decode(bodyOf(file.readAllBytes()), 0, BY_CODE))
                    .isEqualTo(blockOf(everyKindOfSignal()));
        }
    }

    @Test
    void everyFieldOfAKeyIsRecordedIncludingThoseThatOnlyANewerServerKnows() throws IOException {
        KeyState sent =
                withEveryField(KeyState.newBuilder()).setSinceChangeMillis(0).build();

        Signal.Snapshot read = (Signal.Snapshot) recorded(new Signal.Snapshot(List.of(DECODER.key(sent)), 1, NOW))
                .get(0);

        assertThat(MessageEncoder.key(read.keys().get(0))).isEqualTo(sent);
    }

    @Test
    void everyFieldOfAnEventIsRecordedIncludingThoseThatOnlyANewerServerKnows() throws IOException {
        Event sent = withEveryField(Event.newBuilder()).clearMonotonicNanos().build();

        Signal.Events read = (Signal.Events)
                recorded(new Signal.Events(List.of(DECODER.event(sent)), 0)).get(0);

        assertThat(read.events().get(0).requestId())
                .isEqualTo(sent.getRequestId())
                .isNotZero();
        assertThat(MessageEncoder.event(read.events().get(0))).isEqualTo(sent);
    }

    @Test
    void keysWithoutOtherFieldsShareOneEmptyMessage() {
        KeyState sent = KeyState.newBuilder()
                .setKey(ByteString.copyFromUtf8("k"))
                .setHolder(Holder.newBuilder().setOwner(1).setWire("0.4"))
                .addQueue(Waiter.newBuilder().setOwner(2))
                .build();

        assertThat(DECODER.key(sent).otherFields()).isSameAs(KeyState.getDefaultInstance());
    }

    @Test
    void aProblemIsStoredWithItsCodeAndItsNestedParts() throws IOException {
        Signal lost = new Signal.Lost(NODE, Problem.of("of", NODE, Problem.of("network", "reset")), 0);

        Problem read = ((Signal.Lost) recorded(lost).get(0)).problem();

        assertThat(read.code()).isEqualTo("of");
        assertThat(read.parts().get(0)).isEqualTo("db7:5325");
        assertThat(((Problem) read.parts().get(1)).code()).isEqualTo("network");
    }

    @Test
    void aSignalOfANewerVersionIsSkippedAndAnEventOfANewerVersionCountsAsMissed() throws IOException {
        Entry.Builder entry =
                Entry.newBuilder().setNode(Address.newBuilder().setHost("db7").setPort(5325));
        byte[] block = new BlockFrame(false, 0, 0, 0, 2).wrap(out -> {
            entry.clone().setKeyCount(1).build().writeDelimitedTo(out);
            RecordedKey.newBuilder()
                    .setState(KeyState.newBuilder().setKey(ByteString.copyFromUtf8("k")))
                    .build()
                    .writeDelimitedTo(out);
            entry.clone()
                    .setEvents(Events.newBuilder().setMissed(2))
                    .setEventCount(1)
                    .build()
                    .writeDelimitedTo(out);
            RecordedEvent.newBuilder()
                    .setEvent(Event.newBuilder().setKindValue(99))
                    .build()
                    .writeDelimitedTo(out);
        });

        assertThat(decode(block)).containsExactly(new Signal.Events(List.of(), 3));
    }

    @Test
    void theOrdinalsThatFormat1StoresNeverChange() {
        assertThat(names(SignalKind.values()))
                .startsWith("CONNECTING CONNECTED REFUSED SILENT HEARD LOST SNAPSHOT DELTA EVENTS FIGURES ROUND_TRIP");
        assertThat(names(MatrixRow.values())).startsWith("A1 A2 A3 A4 A5 R1 R2 R3 R4 EXPIRY DISCONNECT");
        assertThat(names(WireVersion.values())).startsWith("V0_3 V0_4");
        assertThat(names(ObservedKey.Holding.values())).startsWith("HELD EXPIRED FREE");
        assertThat(names(ObservedEvent.Kind.values()))
                .startsWith("ACQUIRE_REQUESTED RELEASE_REQUESTED QUEUED GRANTED TIMED_OUT BUSY RELEASED NOT_CURRENT"
                        + " EXPIRED WAITER_DROPPED GRANT_RETURNED");
    }

    private static Signal[] everyKindOfSignal() {
        ReportedKey key = DECODER.key(KeyState.newBuilder()
                .setKey(ByteString.copyFromUtf8("주문:1"))
                .setHolder(Holder.newBuilder()
                        .setFencingToken(-2)
                        .setHeldMillis(90)
                        .setLeaseRemainingMillis(7))
                .setWaiters(1)
                .setLongestWaitMillis(40)
                .setSinceChangeMillis(30)
                .addQueue(Waiter.newBuilder().setWaitedMillis(40).setWaitRemainingMillis(5))
                .build());
        ReportedEvent event = DECODER.event(Event.newBuilder()
                .setKind(EventKind.EVENT_KIND_BUSY)
                .setMonotonicNanos(17)
                .build());
        return new Signal[] {
            new Signal.Connecting(NODE, 3),
            new Signal.Connected(NODE, Welcome.newBuilder().setServerId("a").build()),
            new Signal.Refused(NODE, Problem.of("token.observer")),
            new Signal.Silent(NOW - 9),
            new Signal.Heard(),
            new Signal.Lost(NODE, Problem.of("closed.server"), NOW + 11),
            new Signal.Snapshot(List.of(key), 5, NOW - 1),
            new Signal.Delta(List.of(key), List.of(Key.of("gone")), 4, -1, NOW - 2),
            new Signal.Events(List.of(event), 6),
            new Signal.Figures(NodeFigures.newBuilder().setTerm(2).build(), NOW - 3),
            new Signal.RoundTrip(800, -25)
        };
    }

    private static String names(Enum<?>[] constants) {
        return String.join(" ", Arrays.stream(constants).map(Enum::name).toList());
    }

    private static List<Signal> recorded(Signal... signals) throws IOException {
        return decode(RecordingFormat.encode(blockOf(signals)));
    }

    private static SignalBlock blockOf(Signal... signals) {
        return SignalBlock.of(
                false,
                1_700_000_000_500L,
                Stream.of(signals)
                        .map(signal -> new SignalEntry(NOW + 50, NODE, signal))
                        .toList());
    }

    private static byte[] bodyOf(byte[] block) {
        return Arrays.copyOfRange(block, Block.HEAD_BYTES, block.length);
    }

    private static List<Signal> decode(byte[] block) throws IOException {
        return RecordingFormat.CURRENT.decode(bodyOf(block), 0, BY_CODE).entries().stream()
                .map(SignalEntry::signal)
                .toList();
    }

    /** Gives every field of the protobuf message a non-default value, and adds a field that the schema lacks. */
    private static <B extends Message.Builder> B withEveryField(B message) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            Object value = switch (field.getJavaType()) {
                case INT -> 100 + field.getNumber();
                case LONG -> 1_000L + field.getNumber();
                case FLOAT -> 0.5f;
                case DOUBLE -> 0.5;
                case BOOLEAN -> true;
                case STRING -> field.getName().equals("wire") ? "0.4" : field.getName();
                case BYTE_STRING -> ByteString.copyFromUtf8(field.getName());
                case ENUM -> field.getEnumType().findValueByNumber(1 + field.getNumber() % 2);
                case MESSAGE ->
                    withEveryField(message.newBuilderForField(field)).build();
            };
            message.setField(field, field.isRepeated() ? List.of(value) : value);
        }
        message.setUnknownFields(UnknownFieldSet.newBuilder()
                .addField(999, UnknownFieldSet.Field.newBuilder().addVarint(7).build())
                .build());
        return message;
    }
}
