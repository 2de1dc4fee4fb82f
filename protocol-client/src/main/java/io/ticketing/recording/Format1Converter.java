package io.ticketing.recording;

import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ObserverSignal;
import io.ticketing.observer.ReleasedTypes;
import io.ticketing.problem.ProblemDecoder;
import io.ticketing.recording.proto.Entry;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.AbstractList;
import java.util.List;

/**
 * Converts the blocks of a recording from format 2 to format 1, for observer programs of version 0.1.0. It handles one
 * key at a time, because a server has not budgeted heap for another copy of all its keys. This class is thread-safe.
 */
public final class Format1Converter {
    private Format1Converter() {}

    /**
     * Returns the block as a file in format 1 stores it, including its marker bytes, length and checksum.
     *
     * @param body the body of a block in format 2, whose checksum the caller has verified
     * @throws IOException if the body is malformed, or has a kind of entry that this version does not know
     */
    public static byte[] convert(byte[] body) throws IOException {
        BlockFrame frame = BlockFrame.read(body, 0);
        try (InputStream inflated = BlockFrame.entries(body)) {
            EntryReader in = new EntryReader(frame, inflated, ProblemDecoder.VERBATIM);
            return frame.wrap(stream -> {
                SignalOut out = new SignalOut(new DataOutputStream(stream));
                for (int i = 0; i < frame.entryCount(); i++) {
                    out.entry(next(in));
                }
            });
        } catch (UncheckedIOException | IllegalArgumentException malformed) {
            throw new IOException("The block is malformed.", malformed);
        }
    }

    private static RecordedSignal next(EntryReader in) throws IOException {
        Entry entry = in.nextEntry();
        SignalEntry read = in.complete(entry, List.of())
                .orElseThrow(() -> new IOException("The block has an unknown kind of entry."));
        ObserverSignal signal = ReleasedTypes.toReleased(read.signal());
        if (signal instanceof ObserverSignal.Snapshot snapshot) {
            signal = new ObserverSignal.Snapshot(keysOf(entry, in), snapshot.keysInAll(), snapshot.asOfNanos());
        } else if (signal instanceof ObserverSignal.Delta delta) {
            signal = new ObserverSignal.Delta(
                    keysOf(entry, in), delta.gone(), delta.keysInAll(), delta.changes(), delta.asOfNanos());
        }
        return new RecordedSignal(read.atNanos(), read.node(), signal);
    }

    /** Returns a list that reads each key when it is asked for. It can be iterated only once, which is all that the writer does. */
    private static List<ObservedKey> keysOf(Entry entry, EntryReader in) {
        return new AbstractList<>() {
            @Override
            public ObservedKey get(int index) {
                try {
                    return ReleasedTypes.toReleased(in.nextKey(entry));
                } catch (IOException malformed) {
                    throw new UncheckedIOException(malformed);
                }
            }

            @Override
            public int size() {
                return Math.max(0, entry.getKeyCount());
            }
        };
    }
}
