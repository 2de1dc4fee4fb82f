package io.ticketing.recording;

import com.google.protobuf.CodedOutputStream;
import io.ticketing.observer.MessageEncoder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.proto.Address;
import io.ticketing.recording.proto.Connected;
import io.ticketing.recording.proto.Connecting;
import io.ticketing.recording.proto.Disconnected;
import io.ticketing.recording.proto.Entry;
import io.ticketing.recording.proto.Events;
import io.ticketing.recording.proto.Figures;
import io.ticketing.recording.proto.Heard;
import io.ticketing.recording.proto.ProblemPart;
import io.ticketing.recording.proto.RecordedEvent;
import io.ticketing.recording.proto.RecordedKey;
import io.ticketing.recording.proto.RoundTrip;
import io.ticketing.recording.proto.Silent;
import io.ticketing.recording.proto.StoredProblem;
import io.ticketing.recording.proto.Table;
import java.io.IOException;
import java.util.List;

/** Writes the entries of a block in format 2, as {@code recording.proto} describes them. */
final class EntryWriter {
    private final SignalBlock block;
    private final CodedOutputStream out;

    private EntryWriter(SignalBlock block, CodedOutputStream out) {
        this.block = block;
        this.out = out;
    }

    static byte[] write(SignalBlock block) throws IOException {
        return new BlockFrame(
                        block.isWhole(),
                        block.firstNanos(),
                        block.lastNanos(),
                        block.wallMillis(),
                        block.entries().size())
                .wrap(stream -> new EntryWriter(block, CodedOutputStream.newInstance(stream)).writeEntries());
    }

    private void writeEntries() throws IOException {
        for (SignalEntry entry : block.entries()) {
            write(entry);
        }
        out.flush();
    }

    private void write(SignalEntry entry) throws IOException {
        List<ReportedKey> keys = keysOf(entry.signal());
        List<ReportedEvent> events = entry.signal() instanceof Signal.Events batch ? batch.events() : List.of();
        out.writeMessageNoTag(signal(entry.signal(), entry.atNanos())
                .setSinceBlockStartNanos(entry.atNanos() - block.firstNanos())
                .setNode(address(entry.node()))
                .setKeyCount(keys.size())
                .setEventCount(events.size())
                .build());
        for (ReportedKey key : keys) {
            out.writeMessageNoTag(RecordedKey.newBuilder()
                    .setAsOfOffsetNanos(MessageEncoder.asOfNanos(key) - entry.atNanos())
                    .setState(MessageEncoder.key(key))
                    .build());
        }
        for (ReportedEvent event : events) {
            out.writeMessageNoTag(RecordedEvent.newBuilder()
                    .setAtOffsetNanos(event.atNanos() - entry.atNanos())
                    .setWallOffsetMillis(event.wallMillis() - block.wallMillis())
                    .setEvent(MessageEncoder.event(event))
                    .build());
        }
    }

    private static List<ReportedKey> keysOf(Signal signal) {
        if (signal instanceof Signal.Snapshot snapshot) {
            return snapshot.keys();
        }
        return signal instanceof Signal.Delta delta ? delta.changed() : List.of();
    }

    private static Entry.Builder signal(Signal signal, long atNanos) {
        Entry.Builder entry = Entry.newBuilder();
        return switch (signal.kind()) {
            case CONNECTING -> entry.setConnecting(connecting((Signal.Connecting) signal));
            case CONNECTED -> entry.setConnected(connected((Signal.Connected) signal));
            case REFUSED -> entry.setRefused(refused((Signal.Refused) signal));
            case SILENT -> entry.setSilent(silent((Signal.Silent) signal, atNanos));
            case HEARD -> entry.setHeard(Heard.getDefaultInstance());
            case LOST -> entry.setLost(lost((Signal.Lost) signal, atNanos));
            case SNAPSHOT -> entry.setSnapshot(snapshot((Signal.Snapshot) signal, atNanos));
            case DELTA -> entry.setDelta(delta((Signal.Delta) signal, atNanos));
            case EVENTS -> entry.setEvents(Events.newBuilder().setMissed(((Signal.Events) signal).missed()));
            case FIGURES -> entry.setFigures(figures((Signal.Figures) signal, atNanos));
            case ROUND_TRIP -> entry.setRoundTrip(roundTrip((Signal.RoundTrip) signal));
        };
    }

    private static Connecting.Builder connecting(Signal.Connecting connecting) {
        return Connecting.newBuilder().setAddress(address(connecting.address())).setAttempt(connecting.attempt());
    }

    private static Connected.Builder connected(Signal.Connected connected) {
        return Connected.newBuilder().setAddress(address(connected.address())).setWelcome(connected.welcome());
    }

    private static Disconnected.Builder refused(Signal.Refused refused) {
        return Disconnected.newBuilder().setAddress(address(refused.address())).setProblem(problem(refused.problem()));
    }

    private static Silent.Builder silent(Signal.Silent silent, long atNanos) {
        return Silent.newBuilder().setLastFrameOffsetNanos(silent.lastFrameNanos() - atNanos);
    }

    private static Disconnected.Builder lost(Signal.Lost lost, long atNanos) {
        return Disconnected.newBuilder()
                .setAddress(address(lost.address()))
                .setProblem(problem(lost.problem()))
                .setNextTryOffsetNanos(lost.nextTryNanos() - atNanos);
    }

    private static Table.Builder snapshot(Signal.Snapshot snapshot, long atNanos) {
        return Table.newBuilder()
                .setAsOfOffsetNanos(snapshot.asOfNanos() - atNanos)
                .setKeysInAll(snapshot.keysInAll());
    }

    private static Table.Builder delta(Signal.Delta delta, long atNanos) {
        return Table.newBuilder()
                .setAsOfOffsetNanos(delta.asOfNanos() - atNanos)
                .setKeysInAll(delta.keysInAll())
                .addAllGone(MessageEncoder.keys(delta.gone()))
                .setChanges(delta.changes());
    }

    private static Figures.Builder figures(Signal.Figures figures, long atNanos) {
        return Figures.newBuilder()
                .setAsOfOffsetNanos(figures.asOfNanos() - atNanos)
                .setFigures(figures.figures());
    }

    private static RoundTrip.Builder roundTrip(Signal.RoundTrip trip) {
        return RoundTrip.newBuilder()
                .setRoundTripNanos(trip.roundTripNanos())
                .setWallOffsetMillis(trip.wallOffsetMillis());
    }

    private static Address.Builder address(HostPort address) {
        return Address.newBuilder().setHost(address.host()).setPort(address.port());
    }

    private static StoredProblem.Builder problem(Problem problem) {
        StoredProblem.Builder stored =
                StoredProblem.newBuilder().setCode(problem.code()).setEnglish(problem.toString());
        for (Object part : problem.parts()) {
            ProblemPart.Builder value = ProblemPart.newBuilder();
            stored.addParts(
                    part instanceof Problem nested
                            ? value.setProblem(problem(nested))
                            : value.setText(part.toString()));
        }
        return stored;
    }
}
