package io.ticketing.app.console.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.drills.demo.DemoRecording;
import io.ticketing.app.drills.demo.DemoSandbox;
import io.ticketing.app.drills.demo.Story;
import io.ticketing.app.operations.action.Sandbox;
import io.ticketing.app.operations.analysis.LiveAnalysis;
import io.ticketing.app.operations.analysis.alarms.SavedThresholds;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.recording.replay.SavedIncident;
import io.ticketing.app.operations.settings.AlarmSettings;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.session.ObserveOnlyConnections;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Plays stories of the demo side by side in real time, and records each until all have a finding. */
final class RecordedStories {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final long LIMIT_BYTES = 64L * 1024 * 1024;

    private final Deque<AutoCloseable> running = new ArrayDeque<>();

    private RecordedStories() {}

    /** Returns the file of a story. Its name makes the console open it at its end. */
    static Path fileOf(Story story, Path folder) {
        return folder.resolve(SavedIncident.FILE_PREFIX + story.label() + ".rec");
    }

    static void recordAll(Path folder) throws Exception {
        Files.move(DemoRecording.copyToTemporaryFile(), fileOf(Story.REPLICAS_DIFFER, folder));
        new RecordedStories().record(story -> !story.isRecorded() && !story.needsCluster(), folder);
        new RecordedStories().record(Story::needsCluster, folder);
    }

    private void record(Predicate<Story> which, Path folder) throws Exception {
        try {
            Map<Story, Supplier<List<Finding>>> findings = new EnumMap<>(Story.class);
            for (Story story : Stream.of(Story.values()).filter(which).toList()) {
                findings.put(story, watch(story, fileOf(story, folder)));
            }
            findings.remove(Story.EVERYDAY);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> findings.forEach((story, active) ->
                            assertThat(active.get()).as(story.label()).isNotEmpty()));
        } finally {
            while (!running.isEmpty()) {
                running.pop().close();
            }
        }
    }

    private Supplier<List<Finding>> watch(Story story, Path file) throws IOException {
        Target target = ((Sandbox.Start.Running)
                        keep(new DemoSandbox(story, 0, _ -> {})).start(true))
                .target();
        Recorder recorder = keep(Recorder.create(file, LIMIT_BYTES, System::nanoTime, InstantSource.system()));
        Store store = keep(new Store(System::nanoTime));
        LiveAnalysis analysis = keep(new LiveAnalysis(store, System::nanoTime, InstantSource.system()));
        analysis.alarms().watch(SavedThresholds.of(target, AlarmSettings.DEFAULT));
        keep(new ObserveOnlyConnections(
                store,
                target,
                (node, wanted, signals) ->
                        ObserverClient.start(target.observerOptions(node, "test"), wanted, signal -> {
                            write(recorder, node, signal);
                            signals.accept(signal);
                        })));
        return () -> analysis.insights()
                .newest()
                .diagnosisWith(analysis.alarms().newest())
                .active();
    }

    private static synchronized void write(Recorder recorder, HostPort node, Signal signal) {
        try {
            recorder.accept(node, signal);
            recorder.tick();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private <T extends AutoCloseable> T keep(T part) {
        running.push(part);
        return part;
    }
}
