package io.ticketing.recording;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnknownFieldSet;
import io.ticketing.observer.MessageDecoder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.Event;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemDecoder;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.proto.Address;
import io.ticketing.recording.proto.Disconnected;
import io.ticketing.recording.proto.Entry;
import io.ticketing.recording.proto.RecordedEvent;
import io.ticketing.recording.proto.RecordedKey;
import io.ticketing.recording.proto.StoredProblem;
import io.ticketing.recording.proto.Table;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the entries of a recording that {@link EntryWriter} wrote. It skips entries of a kind that only a newer version
 * knows, and counts events of such a kind as missed.
 */
final class EntryReader {
    private final BlockFrame frame;
    private final CodedInputStream in;
    private final ProblemDecoder problems;

    /** A parser would make two new builders for each event, which are larger than the event itself. */
    private final RecordedEvent.Builder recorded = RecordedEvent.newBuilder();

    private EntryReader(BlockFrame frame, InputStream inflated, ProblemDecoder problems) {
        this.frame = frame;
        this.in = CodedInputStream.newInstance(inflated);
        this.problems = problems;
    }

    static SignalBlock read(byte[] body, long shiftNanos, ProblemDecoder problems) throws IOException {
        BlockFrame frame = BlockFrame.read(body, shiftNanos);
        List<SignalEntry> entries = new ArrayList<>();
        try (InputStream stream = BlockFrame.entries(body)) {
            EntryReader reader = new EntryReader(frame, stream, problems);
            for (int i = 0; i < frame.entryCount(); i++) {
                reader.readEntry().ifPresent(entries::add);
            }
        } catch (IllegalArgumentException invalid) {
            throw new IOException("Entry " + entries.size() + " has an invalid value.", invalid);
        }
        return new SignalBlock(frame.isWhole(), frame.firstNanos(), frame.lastNanos(), frame.wallMillis(), entries);
    }

    /** Returns empty for an unknown kind of entry. */
    private Optional<SignalEntry> readEntry() throws IOException {
        Entry entry = next(Entry.parser());
        List<ReportedKey> keys = new ArrayList<>();
        for (int i = 0; i < entry.getKeyCount(); i++) {
            keys.add(nextKey(entry));
        }
        long atNanos = atNanos(entry);
        List<ReportedEvent> events = readEvents(entry.getEventCount(), atNanos);
        return signal(entry, atNanos, List.copyOf(keys), events)
                .map(signal -> new SignalEntry(atNanos, address(entry.getNode()), signal));
    }

    /** Reads the next key of a snapshot or delta. The keys are stored as separate messages after their entry. */
    private ReportedKey nextKey(Entry entry) throws IOException {
        RecordedKey key = next(RecordedKey.parser());
        return new MessageDecoder(Clock.getDefaultInstance(), atNanos(entry) + key.getAsOfOffsetNanos())
                .key(key.getState());
    }

    private long atNanos(Entry entry) {
        return frame.firstNanos() + entry.getSinceBlockStartNanos();
    }

    private List<ReportedEvent> readEvents(int count, long atNanos) throws IOException {
        List<ReportedEvent> events = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Event event = nextEvent();
            if (MessageDecoder.isKnown(event)) {
                events.add(MessageDecoder.event(
                        event,
                        atNanos + recorded.getAtOffsetNanos(),
                        frame.wallMillis() + recorded.getWallOffsetMillis()));
            }
        }
        return List.copyOf(events);
    }

    /** Reads the next event, and leaves its times in {@link #recorded}. */
    private Event nextEvent() throws IOException {
        recorded.clearAtOffsetNanos().clearWallOffsetMillis().setUnknownFields(UnknownFieldSet.getDefaultInstance());
        Event.Builder event = recorded.getEventBuilder().clear();
        in.resetSizeCounter();
        in.readMessage(recorded, ExtensionRegistryLite.getEmptyRegistry());
        return event.buildPartial();
    }

    private <M extends MessageLite> M next(Parser<M> parser) throws IOException {
        // Protobuf's limit of 2 GB is meant for one message, but would otherwise apply to the whole block.
        in.resetSizeCounter();
        return in.readMessage(parser, ExtensionRegistryLite.getEmptyRegistry());
    }

    private Optional<Signal> signal(Entry entry, long atNanos, List<ReportedKey> keys, List<ReportedEvent> events) {
        return Optional.ofNullable(
                switch (entry.getSignalCase()) {
                    case CONNECTING ->
                        new Signal.Connecting(
                                address(entry.getConnecting().getAddress()),
                                entry.getConnecting().getAttempt());
                    case CONNECTED ->
                        new Signal.Connected(
                                address(entry.getConnected().getAddress()),
                                entry.getConnected().getWelcome());
                    case REFUSED ->
                        new Signal.Refused(
                                address(entry.getRefused().getAddress()),
                                problem(entry.getRefused().getProblem(), 1));
                    case SILENT -> new Signal.Silent(atNanos + entry.getSilent().getLastFrameOffsetNanos());
                    case HEARD -> new Signal.Heard();
                    case LOST -> lost(entry.getLost(), atNanos);
                    case SNAPSHOT -> snapshot(entry.getSnapshot(), keys, atNanos);
                    case DELTA -> delta(entry.getDelta(), keys, atNanos);
                    case EVENTS ->
                        new Signal.Events(
                                events, entry.getEvents().getMissed() + entry.getEventCount() - events.size());
                    case FIGURES ->
                        new Signal.Figures(
                                entry.getFigures().getFigures(),
                                atNanos + entry.getFigures().getAsOfOffsetNanos());
                    case ROUND_TRIP ->
                        new Signal.RoundTrip(
                                entry.getRoundTrip().getRoundTripNanos(),
                                entry.getRoundTrip().getWallOffsetMillis());
                    case SIGNAL_NOT_SET -> null;
                });
    }

    private Signal lost(Disconnected lost, long atNanos) {
        return new Signal.Lost(
                address(lost.getAddress()), problem(lost.getProblem(), 1), atNanos + lost.getNextTryOffsetNanos());
    }

    private static Signal snapshot(Table table, List<ReportedKey> keys, long atNanos) {
        return new Signal.Snapshot(keys, table.getKeysInAll(), atNanos + table.getAsOfOffsetNanos());
    }

    private static Signal delta(Table table, List<ReportedKey> keys, long atNanos) {
        return new Signal.Delta(
                keys,
                MessageDecoder.keys(table.getGoneList()),
                table.getKeysInAll(),
                table.getChanges(),
                atNanos + table.getAsOfOffsetNanos());
    }

    private static HostPort address(Address address) {
        return new HostPort(address.getHost().intern(), address.getPort());
    }

    private Problem problem(StoredProblem stored, int depth) {
        if (depth > ProblemDecoder.MAX_DEPTH) {
            return Problem.verbatim(stored.getEnglish());
        }
        List<Object> parts = stored.getPartsList().stream()
                .<Object>map(part -> part.hasProblem() ? problem(part.getProblem(), depth + 1) : part.getText())
                .toList();
        return problems.fromCode(stored.getCode(), parts, stored.getEnglish());
    }
}
