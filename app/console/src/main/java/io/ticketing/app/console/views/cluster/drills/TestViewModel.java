package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.drills.byhand.TestFiles;
import io.ticketing.app.drills.byhand.TestLog;
import io.ticketing.app.drills.byhand.TestRecord;
import io.ticketing.app.drills.byhand.TestRecorder;
import io.ticketing.app.drills.byhand.TestWords;
import io.ticketing.app.drills.plans.RepeatedPlan;
import io.ticketing.app.drills.run.Lab;
import io.ticketing.app.drills.timeline.ClusterTimeline;
import io.ticketing.app.operations.action.story.RequestStory;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.shell.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Holds the failover test on the displayed cluster: it records the test, saves it, and plays saved plans. Use this class
 * only on the JavaFX thread.
 */
public final class TestViewModel {
    /**
     * A replay begins another record if its time jumps by more than this. A node reports four times per second, so such
     * a jump means that data was skipped.
     */
    private static final long JUMP_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long REFRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Texts texts = Texts.forPackageOf(TestViewModel.class);
    private final Optional<DrillViewModel> drills;
    private final TestServices services;
    private final Supplier<ClockMapping> now;
    private final PlanRun run;
    private TestRecorder recorder;
    private ConsoleState state = ConsoleState.EMPTY;
    private long frameNanos;
    private Optional<TestRecord> recent = Optional.empty();

    /** The test on the cluster that the console has left, which can be saved until it meets another cluster. */
    private Optional<TestRecord> left = Optional.empty();

    private Supplier<String> note = () -> "";
    private Optional<Path> page = Optional.empty();
    private boolean isSaving;

    /**
     * Creates the model.
     *
     * @param drills empty while an earlier time or a recording is shown
     */
    public TestViewModel(Optional<DrillViewModel> drills, TestServices services, Supplier<ClockMapping> now) {
        this.drills = drills;
        this.services = services;
        this.now = now;
        this.recorder = new TestRecorder(now.get().nowNanos());
        this.run = new PlanRun(services, this::repeated, this::say);
    }

    public void accept(Frame frame) {
        long nowNanos = now.get().nowNanos();
        boolean hasJumped = drills.isEmpty() && (nowNanos < frameNanos || nowNanos - frameNanos > JUMP_NANOS);
        if (!frame.state().target().equals(state.target()) || frame.newServer() || hasJumped) {
            recent = Optional.empty();
            left = Optional.of(record()).filter(test -> !test.isEmpty());
            recorder = new TestRecorder(nowNanos);
            recent = Optional.empty();
            run.cancel();
        }
        if (!frame.state().requests().equals(state.requests())
                || frame.state().nodes().isCluster() != state.nodes().isCluster()) {
            recent = Optional.empty();
        }
        state = frame.state();
        frameNanos = nowNanos;
        if (state.nodes().isCluster()) {
            if (left.isPresent()) {
                left = Optional.empty();
                forgetSaving();
            }
            recorder.accept(state, frame.events(), frame.missedEvents(), nowNanos);
            follow(nowNanos);
        }
        run.accept(state, drills.flatMap(DrillViewModel::lab).flatMap(Lab::controls));
    }

    /** Takes over what the local cluster and a running drill have done. */
    public void follow(long nowNanos) {
        drills.ifPresent(model -> recorder.follow(model.lab(), model.running(), model.results(), nowNanos));
    }

    public ClusterTimeline timeline() {
        return recorder.timeline();
    }

    /** Returns the test so far. It may be a fraction of a second old. */
    public TestRecord record() {
        ClockMapping moment = now.get();
        recent = recent.filter(known -> Math.abs(moment.nowNanos() - known.now().nowNanos()) < REFRESH_NANOS)
                .or(() -> left)
                .or(() -> Optional.of(recorder.record(moment)));
        return recent.orElseThrow();
    }

    /** Returns the faults, the changes of leader and the outages of the test, for the story of a request. */
    public List<RequestStory.Step> clusterSteps() {
        return TestLog.ofCluster(record()).stream()
                .map(line -> new RequestStory.Step(line.atNanos(), line.sentence()))
                .toList();
    }

    void beginAnew() {
        recorder.beginAnew(now.get().nowNanos());
        recent = Optional.empty();
        left = Optional.empty();
        forgetSaving();
    }

    public boolean isPlaying() {
        return run.name().isPresent();
    }

    boolean isSaving() {
        return isSaving;
    }

    /** Returns what is being played, or the outcome of the last action. It may be empty. */
    String note() {
        return run.name().map(name -> texts.text("play.running", name)).orElseGet(note);
    }

    /** Returns the page that was last saved of this test. */
    Optional<Path> page() {
        return page;
    }

    private void say(Supplier<String> sentence) {
        note = sentence;
    }

    private void forgetSaving() {
        say(() -> "");
        page = Optional.empty();
    }

    private void repeated(RepeatedPlan plan) {
        recorder.repeated(plan);
        recent = Optional.empty();
    }

    void savePage() {
        TestRecord test = record();
        boolean isConnected = left.isEmpty();
        isSaving = true;
        say(() -> texts.text("test.saving"));
        save(() -> {
            try {
                TestFiles.Saved saved = services.files().savePage(test, isConnected);
                return () -> {
                    say(() -> saved.noRecording()
                            .map(why -> texts.text("test.saved.alone", saved.page(), why))
                            .orElse(texts.text("test.saved", saved.page())));
                    page = Optional.of(saved.page());
                };
            } finally {
                services.fx().execute(() -> isSaving = false);
            }
        });
    }

    void savePlan() {
        TestRecord test = record();
        save(() -> {
            Path file = services.files().savePlan(test);
            return () ->
                    say(() -> texts.text("plan.saved", new TestWords(test).howToPlay(file.toString(), Shell.local())));
        });
    }

    private interface Saving {
        /** Writes the files, and returns what tells the user. */
        Runnable write() throws IOException, InterruptedException;
    }

    private void save(Saving saving) {
        services.background().execute(() -> {
            try {
                services.fx().execute(saving.write());
            } catch (IOException failed) {
                services.fx()
                        .execute(() -> say(() ->
                                texts.text("saved.not", services.files().folder(), AppProblem.ofWriting(failed))));
            } catch (InterruptedException closing) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Looks for the plans that were saved here, and passes them on, newest first. */
    void findPlans(Consumer<List<Path>> found) {
        services.background().execute(() -> {
            List<Path> plans = services.files().plans();
            services.fx().execute(() -> found.accept(plans));
        });
    }

    /** Starts a new local cluster, and plays the plan in this file on it. */
    public void play(Path file) {
        run.start(file, now.get().nowNanos());
    }

    void stopPlaying() {
        run.cancel();
    }
}
