package io.ticketing.app.operations.recording.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.recording.InvalidRecordingException;
import io.ticketing.app.operations.recording.NodeHistory;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.compare.RecordingTotals;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.PastDownload;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.recording.Block;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.RecordingHeader;
import io.ticketing.recording.SignalBlock;
import io.ticketing.recording.SignalEntry;
import io.ticketing.testing.FuzzTarget;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * Checks that any input is either rejected with an error message, or can be replayed, counted and read as a server's
 * history. An input that begins like a recording is used as the file unchanged. Any other input is split at
 * {@link #BETWEEN} into block bodies, to which this test adds compression and checksums. These blocks use format 1,
 * unless the input begins with {@link #FORMAT_2}.
 */
class RecordingFuzzTest extends FuzzTarget {
    private static final String BETWEEN = "<block>";
    private static final String FORMAT_2 = "<format 2>";
    private static final long SECOND = Observed.SECOND;
    private static final HostPort NODE = ClusterObservations.observer(0);

    @Override
    protected List<byte[]> examples() throws IOException {
        List<byte[]> examples = new ArrayList<>(examplesFrom(inFormat1(), ""));
        examples.addAll(examplesFrom(inFormat2(), FORMAT_2));
        return examples;
    }

    private static List<byte[]> examplesFrom(byte[] recording, String prefix) throws IOException {
        InputStream blocks = new ByteArrayInputStream(recording);
        blocks.skipNBytes(RecordingHeader.BYTES);
        String first = prefix + nextPlainBody(blocks);
        String events = nextPlainBody(blocks);
        String rest = nextPlainBody(blocks);
        return List.of(bytes(first + BETWEEN + events), bytes(first + BETWEEN + rest), recording);
    }

    /** Returns a stored recording with the same entries as {@link #inFormat2}. */
    private static byte[] inFormat1() throws IOException {
        try (InputStream stored = RecordingFuzzTest.class.getResourceAsStream("three-blocks-in-format-1.rec")) {
            return stored.readAllBytes();
        }
    }

    private static byte[] inFormat2() throws IOException {
        ReportedKey key = Observed.held("k1", 1, 30 * SECOND, List.of(Observed.waiter(2, 0)));
        EventScript script = new EventScript(2 * SECOND);
        script.granted(1, 1, "k1").queued(2, "k1").released(MatrixRow.R1, 1, 1, 5, "k1");
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.write(RecordingFormat.encode(new RecordingHeader(0, 0)));
        file.write(block(
                1,
                ClusterObservations.connected(0),
                ClusterObservations.statisticsSignal(ClusterObservations.leads(0, 1, 1), SECOND),
                new Signal.Snapshot(List.of(key), 1, SECOND)));
        file.write(block(2, new Signal.Events(script.take(), 1)));
        file.write(block(
                3,
                new Signal.Delta(List.of(), List.of(key.key()), 0, 2, 3 * SECOND),
                new Signal.RoundTrip(5, 6),
                ClusterObservations.statisticsSignal(ClusterObservations.follows(1, 2, 2), 3 * SECOND),
                ClusterObservations.lost(0, 3 * SECOND)));
        return file.toByteArray();
    }

    @Override
    protected boolean read(byte[] input, Path folder) throws IOException {
        Path file = Files.write(folder.resolve("a.rec"), text(input).startsWith("TCKT") ? input : file(text(input)));
        try (Recording recording = Recording.open(file)) {
            readAsHistory(file);
            play(recording);
            assertThat(RecordingTotals.of(recording).lengthNanos()).isNotNegative();
            return recording.defects().isEmpty();
        } catch (InvalidRecordingException declared) {
            return false;
        } catch (UncheckedIOException declared) {
            if (declared.getCause() instanceof ProblemException) {
                return false;
            }
            throw declared;
        }
    }

    private static void readAsHistory(Path file) throws IOException {
        try (NodeHistory history =
                new NodeHistory(NODE, List.of(new PastDownload.Segment(file, SECOND)), 0, List.of())) {
            List<Long> instants = new ArrayList<>();
            while (history.nextNanos() != Long.MAX_VALUE) {
                instants.add(history.take().atNanos());
            }
            assertThat(instants).isSorted();
        }
    }

    private static void play(Recording recording) {
        StoreSeeker seeker = new StoreSeeker(recording, 60 * SECOND);
        RecordedCluster.Watched watched = new RecordedCluster.Watched(seeker.store(), seeker::nowNanos);
        assertThat(seeker.keysAt(recording.endNanos()))
                .isEqualTo(watched.at(recording.endNanos()).keys());
    }

    private static byte[] block(int second, Signal... signals) throws IOException {
        List<SignalEntry> entries = Stream.of(signals)
                .map(signal -> new SignalEntry(second * SECOND, NODE, signal))
                .toList();
        return RecordingFormat.encode(SignalBlock.of(second == 1, second * 1_000L, entries));
    }

    private static String nextPlainBody(InputStream blocks) throws IOException {
        int length = ByteBuffer.wrap(blocks.readNBytes(Block.HEAD_BYTES)).getInt(Long.BYTES);
        InputStream body = new ByteArrayInputStream(blocks.readNBytes(length));
        try (InputStream inflated = new InflaterInputStream(body)) {
            return text(body.readNBytes(Block.BODY_HEAD_BYTES)) + text(inflated.readAllBytes());
        }
    }

    private static byte[] file(String plainBodies) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(file);
        boolean isFormat2 = plainBodies.startsWith(FORMAT_2);
        out.write(
                isFormat2 ? RecordingFormat.encode(new RecordingHeader(0, 0)) : inFormat1(), 0, RecordingHeader.BYTES);
        for (String plain :
                plainBodies.substring(isFormat2 ? FORMAT_2.length() : 0).split(BETWEEN, -1)) {
            int head = Math.min(plain.length(), Block.BODY_HEAD_BYTES);
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            body.write(bytes(plain.substring(0, head)));
            try (OutputStream deflated = new DeflaterOutputStream(body)) {
                deflated.write(bytes(plain.substring(head)));
            }
            out.writeLong(Block.MARK);
            out.writeInt(body.size());
            out.writeInt(Block.checksum(ByteBuffer.wrap(body.toByteArray())));
            body.writeTo(out);
        }
        return file.toByteArray();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
