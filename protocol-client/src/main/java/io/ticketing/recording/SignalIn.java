package io.ticketing.recording;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.SignalKind;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemDecoder;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries of a recording in format 1, and adds {@code shiftNanos} to all monotonic instants. Fields are
 * found by position, and enum constants by ordinal.
 */
record SignalIn(DataInputStream in, long shiftNanos, ProblemDecoder problems) {
    private static final SignalKind[] KINDS = SignalKind.values();
    private static final MatrixRow[] ROWS = MatrixRow.values();
    private static final WireVersion[] WIRES = WireVersion.values();
    private static final ObservedKey.Holding[] HOLDINGS = ObservedKey.Holding.values();
    private static final ObservedEvent.Kind[] EVENTS = ObservedEvent.Kind.values();

    @FunctionalInterface
    private interface Reading<T> {
        T read() throws IOException;
    }

    static SignalBlock read(byte[] body, long shiftNanos, ProblemDecoder problems) throws IOException {
        BlockFrame frame = BlockFrame.read(body, shiftNanos);
        List<SignalEntry> entries = new ArrayList<>();
        try (DataInputStream stream = new DataInputStream(BlockFrame.entries(body))) {
            SignalIn reader = new SignalIn(stream, shiftNanos, problems);
            for (int i = 0; i < frame.entryCount(); i++) {
                entries.add(reader.entry());
            }
        } catch (IndexOutOfBoundsException | IllegalArgumentException invalid) {
            throw new IOException("Entry " + entries.size() + " has an invalid value.", invalid);
        }
        return new SignalBlock(frame.isWhole(), frame.firstNanos(), frame.lastNanos(), frame.wallMillis(), entries);
    }

    private SignalEntry entry() throws IOException {
        return new SignalEntry(instant(), address(), signal());
    }

    private Signal signal() throws IOException {
        return switch (KINDS[in.readByte()]) {
            case CONNECTING -> new Signal.Connecting(address(), in.readInt());
            case CONNECTED -> new Signal.Connected(address(), Welcome.parseFrom(bytes()));
            case REFUSED -> new Signal.Refused(address(), problem());
            case SILENT -> new Signal.Silent(instant());
            case HEARD -> new Signal.Heard();
            case LOST -> new Signal.Lost(address(), problem(), instant());
            case SNAPSHOT -> new Signal.Snapshot(list(this::reportedKey), in.readInt(), instant());
            case DELTA -> new Signal.Delta(list(this::reportedKey), keys(), in.readInt(), in.readLong(), instant());
            case EVENTS -> new Signal.Events(list(this::event), in.readLong());
            case FIGURES -> new Signal.Figures(NodeFigures.parseFrom(bytes()), instant());
            case ROUND_TRIP -> new Signal.RoundTrip(in.readLong(), in.readLong());
        };
    }

    private ReportedKey reportedKey() throws IOException {
        return new ReportedKey(
                key(),
                HOLDINGS[in.readByte()],
                in.readBoolean() ? holder() : null,
                in.readInt(),
                instant(),
                instant(),
                ROWS[in.readByte()],
                list(this::waiter),
                keys());
    }

    private ObservedHolder holder() throws IOException {
        return new ObservedHolder(
                in.readLong(),
                in.readLong(),
                in.readLong(),
                text(),
                in.readLong(),
                instant(),
                instant(),
                WIRES[in.readByte()]);
    }

    private ObservedWaiter waiter() throws IOException {
        return new ObservedWaiter(
                in.readLong(),
                in.readLong(),
                text(),
                instant(),
                instant(),
                in.readLong(),
                keys(),
                WIRES[in.readByte()]);
    }

    private ReportedEvent event() throws IOException {
        return new ReportedEvent(
                in.readLong(),
                EVENTS[in.readByte()],
                rowOrNull(),
                rowOrNull(),
                instant(),
                in.readLong(),
                keys(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                in.readLong(),
                text(),
                in.readInt(),
                in.readInt(),
                in.readLong(),
                in.readLong(),
                in.readInt(),
                in.readLong(),
                in.readLong(),
                WIRES[in.readByte()]);
    }

    private Problem problem() throws IOException {
        return problems.fromSentence(text());
    }

    private long instant() throws IOException {
        return in.readLong() + shiftNanos;
    }

    private @Nullable MatrixRow rowOrNull() throws IOException {
        byte place = in.readByte();
        return place < 0 ? null : ROWS[place];
    }

    private HostPort address() throws IOException {
        return new HostPort(text(), in.readInt());
    }

    private List<Key> keys() throws IOException {
        return list(this::key);
    }

    private Key key() throws IOException {
        return Key.ofBytes(bytes());
    }

    private <T> List<T> list(Reading<T> one) throws IOException {
        int size = in.readInt();
        List<T> list = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            list.add(one.read());
        }
        return List.copyOf(list);
    }

    /** Reads a string and interns it, because nearly all strings are the addresses of a few clients. */
    private String text() throws IOException {
        return new String(bytes(), StandardCharsets.UTF_8).intern();
    }

    private byte[] bytes() throws IOException {
        return in.readNBytes(in.readInt());
    }
}
