package io.ticketing.app.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.EventScript;
import io.ticketing.app.Observed;
import io.ticketing.app.compare.RecordingTotals;
import io.ticketing.app.recording.NoRecording;
import io.ticketing.app.recording.NodePast;
import io.ticketing.app.recording.Recording;
import io.ticketing.app.state.ClusterObservations;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ObserverSignal;
import io.ticketing.observer.PastDownload;
import io.ticketing.problem.ProblemException;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.recording.Block;
import io.ticketing.recording.RecordedSignal;
import io.ticketing.recording.RecordingHeader;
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
 * A recording is played, counted and read as a server's history, or refused with a problem. An input is a file as it is if it begins
 * like one. Otherwise it is the plain bodies of blocks with {@link #BETWEEN} between them, which are compressed and get their checksums here.
 */
class RecordingFuzzTest extends FuzzTarget {
    private static final String BETWEEN = "<block>";
    private static final long SECOND = Observed.SECOND;
    private static final HostPort NODE = ClusterObservations.observer(0);

    @Override
    protected List<byte[]> examples() throws IOException {
        ObservedKey key = Observed.held("k1", 1, 30 * SECOND, List.of(Observed.waiter(2, 0)));
        EventScript script = new EventScript(2 * SECOND);
        script.granted(1, 1, "k1").queued(2, "k1").released(MatrixRow.R1, 1, 1, 5, "k1");
        String first = plainBody(
                1,
                ClusterObservations.connected(0),
                ClusterObservations.says(ClusterObservations.leads(0, 1, 1), SECOND),
                new ObserverSignal.Snapshot(List.of(key), 1, SECOND));
        String events = plainBody(2, new ObserverSignal.Events(script.take(), 1));
        String rest = plainBody(
                3,
                new ObserverSignal.Delta(List.of(), List.of(key.key()), 0, 2, 3 * SECOND),
                new ObserverSignal.RoundTrip(5, 6),
                ClusterObservations.says(ClusterObservations.follows(1, 2, 2), 3 * SECOND),
                ClusterObservations.lost(0, 3 * SECOND));
        return List.of(
                bytes(first + BETWEEN + events),
                bytes(first + BETWEEN + rest),
                file(String.join(BETWEEN, first, events, rest)));
    }

    @Override
    protected boolean read(byte[] input, Path folder) throws IOException {
        Path file = Files.write(folder.resolve("a.rec"), text(input).startsWith("TCKT") ? input : file(text(input)));
        try (Recording recording = Recording.open(file)) {
            readAsHistory(file);
            play(recording);
            assertThat(RecordingTotals.of(recording).lengthNanos()).isNotNegative();
            return recording.flaws().isEmpty();
        } catch (NoRecording declared) {
            return false;
        } catch (UncheckedIOException declared) {
            if (declared.getCause() instanceof ProblemException) {
                return false;
            }
            throw declared;
        }
    }

    private static void readAsHistory(Path file) throws IOException {
        try (NodePast history = new NodePast(NODE, List.of(new PastDownload.Segment(file, SECOND)), 0)) {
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

    private static String plainBody(int second, ObserverSignal... signals) throws IOException {
        List<RecordedSignal> entries = Stream.of(signals)
                .map(signal -> new RecordedSignal(second * SECOND, NODE, signal))
                .toList();
        InputStream block = new ByteArrayInputStream(
                Block.of(second == 1, second * 1_000L, entries).bytes());
        block.skipNBytes(Block.HEAD_BYTES);
        try (InputStream inflated = new InflaterInputStream(block)) {
            return text(block.readNBytes(Block.BODY_HEAD_BYTES)) + text(inflated.readAllBytes());
        }
    }

    private static byte[] file(String plainBodies) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(file);
        out.write(new RecordingHeader(0, 0).bytes());
        for (String plain : plainBodies.split(BETWEEN, -1)) {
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
