package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.results.DrillRecord;
import io.ticketing.app.drills.run.DrillListener;
import io.ticketing.app.drills.run.DrillOutcome;
import io.ticketing.app.drills.run.DrillPhase;
import io.ticketing.app.drills.run.DrillProgress;
import io.ticketing.app.drills.run.DrillRequest;
import io.ticketing.app.drills.run.DrillStep;
import io.ticketing.app.drills.run.Drills;
import io.ticketing.app.drills.run.Lab;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Holds the state of drills: the form, the drill that is running on the connected cluster, and the stored results. Use
 * this class only on the JavaFX thread.
 */
public final class DrillViewModel {
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Texts texts = Texts.forPackageOf(DrillViewModel.class);
    private final Drills drills;
    private final Optional<IdentityFingerprint> identity;
    private final Executor worker;
    private final Executor fx;
    private ConsoleState state = ConsoleState.EMPTY;
    private DrillForm form = DrillForm.DEFAULT;
    private Optional<DrillProgress> running = Optional.empty();
    private Optional<DrillStep> pendingStep = Optional.empty();
    private boolean isStopping;
    private long refreshDueNanos = Long.MIN_VALUE;
    private Supplier<String> note = () -> "";

    /**
     * Creates the model.
     *
     * @param identity the fingerprint that identifies the cluster to the test clients, if the user gave one
     * @param worker reads results and writes reports
     * @param fx runs tasks on the JavaFX thread
     */
    public DrillViewModel(Drills drills, Optional<IdentityFingerprint> identity, Executor worker, Executor fx) {
        this.drills = drills;
        this.identity = identity;
        this.worker = worker;
        this.fx = fx;
    }

    /**
     * Stores the console's current state. If the console has switched to another server, the running drill is stopped
     * so that it does not continue unseen. A new production or read-only mark stops it too.
     */
    public void accept(ConsoleState next) {
        if (!next.target().equals(state.target())
                || !next.safeguards().and(state.safeguards()).equals(state.safeguards())) {
            stop();
        }
        state = next;
    }

    /**
     * Returns the lab, which controls the cluster that this process started locally, if the console is connected to
     * that cluster.
     */
    public Optional<Lab> lab() {
        return Optional.of(drills.lab())
                .filter(lab ->
                        state.nodes().isCluster() && lab.status().observers().equals(observers()));
    }

    /** Returns why nodes of the local cluster have exited by themselves, by their observer addresses. */
    public Map<HostPort, Problem> exitReasons() {
        return drills.lab().status().exitReasons();
    }

    /** Returns the stored results, newest first. */
    public List<DrillRecord> results() {
        return drills.results().all();
    }

    /**
     * Polls every two seconds for results written by the command line or by other consoles. Polls never overlap,
     * however slow the disk is.
     */
    void refreshResults(long nowNanos) {
        if (nowNanos >= refreshDueNanos) {
            refreshDueNanos = Long.MAX_VALUE;
            worker.execute(() -> {
                drills.results().refresh();
                fx.execute(() -> refreshDueNanos = nowNanos + REFRESH_NANOS);
            });
        }
    }

    /** Returns the progress of the running drill, if there is one. */
    public Optional<DrillProgress> running() {
        return running;
    }

    /** Returns the faults that this console is currently causing in the connected cluster. */
    public InjectedFaults injectedFaults() {
        return new InjectedFaults(
                running.isPresent(),
                lab().isPresent(),
                lab().map(lab -> lab.status().faults()).orElse(List.of()));
    }

    /**
     * Returns whether the operator may now inject a fault into a node of the locally started cluster. During a drill,
     * this is allowed only when the drill asks for it.
     */
    public boolean allowsClicks() {
        return (running.isEmpty() || pendingStep.isPresent())
                && state.target().isPresent()
                && state.safeguards().equals(Safeguards.NONE);
    }

    Optional<DrillStep> pendingStep() {
        return pendingStep;
    }

    boolean isCluster() {
        return state.nodes().isCluster();
    }

    boolean isProduction() {
        return state.safeguards().production();
    }

    Optional<Target> target() {
        return state.target();
    }

    private List<HostPort> observers() {
        return state.nodes().all().stream().map(NodeState::id).toList();
    }

    private Optional<DrillRequest> order() {
        return state.target()
                .filter(_ -> state.nodes().isCluster())
                .map(target -> new DrillRequest.Cluster(
                        target.name(),
                        target.clientOptions()
                                .withAddresses(state.clientAddresses())
                                .withIdentity(lab().isPresent() ? target.identity() : target.identityOr(identity)),
                        observers(),
                        target.tokens().observer(),
                        state.safeguards(),
                        target.tunnel()))
                .flatMap(form::order);
    }

    /** Returns the faults that can be injected into the connected cluster, with the default first. */
    List<Fault> faults() {
        return lab().isPresent()
                ? Stream.concat(Stream.of(Fault.SIGKILL), Stream.of(Fault.values()))
                        .distinct()
                        .toList()
                : externalFaults();
    }

    /** A leadership transfer needs the Raft ports, which a tunnel does not carry. */
    private List<Fault> externalFaults() {
        boolean isDirect =
                state.target().map(Target::tunnel).orElse(Tunnel.NONE).equals(Tunnel.NONE);
        return isDirect ? List.of(Fault.TRANSFER, Fault.BY_HAND) : List.of(Fault.BY_HAND);
    }

    void type(DrillForm next) {
        form = next;
    }

    /** Returns why the drill in the form cannot start, or empty if it can. */
    Optional<String> problem() {
        Optional<DrillRequest> request = order();
        if (request.isEmpty()) {
            return Optional.of(texts.text(form.problem().orElse("problem.unconnected")));
        }
        boolean isImpaired = running.isEmpty()
                && lab().map(Lab::status)
                        .filter(lab -> lab.isMeasuring() || !lab.faults().isEmpty())
                        .isPresent();
        return isImpaired
                ? Optional.of(texts.text("problem.impaired"))
                : request.get().refusal(lab().isPresent()).map(Texts::localized);
    }

    /**
     * Returns what the running drill is doing or asking for. Without a running drill, it returns the outcome of the
     * last drill or of saving a report, which may be empty.
     */
    String statusText() {
        if (running.isEmpty()) {
            return note.get().isEmpty()
                    ? drills.results().problem().map(Texts::localized).orElse("")
                    : note.get();
        }
        if (isStopping) {
            return texts.text("phase.stopping");
        }
        return pendingStep
                .map(step -> texts.text("ask." + step.kind(), NodeState.nameOf(step.slot()), addressOf(step.slot())))
                .orElseGet(() -> texts.text("phase." + running.orElseThrow().phase()));
    }

    private String addressOf(int slot) {
        return state.clientAddresses().stream()
                .skip(slot)
                .findFirst()
                .map(HostPort::toString)
                .orElse("");
    }

    /** Starts the drill that the form describes, unless something prevents it or a drill is already running. */
    void start() {
        if (running.isEmpty() && problem().isEmpty()) {
            running = Optional.of(new DrillProgress(DrillPhase.STARTING, 0, Optional.empty(), List.of()));
            drills.start(order().orElseThrow(), new ProgressListener());
        }
    }

    /**
     * Confirms that the operator has done the manual step that the drill is waiting for, so that the drill continues.
     */
    void confirmStep() {
        if (pendingStep.isPresent()) {
            pendingStep = Optional.empty();
            drills.confirmStep();
        }
    }

    /** Stops the running drill. */
    void stop() {
        if (running.isPresent() && !isStopping) {
            isStopping = true;
            pendingStep = Optional.empty();
            drills.stop();
        }
    }

    /** Writes a report of the result to the file, on the worker thread. */
    void save(DrillRecord kept, ReportFormat format, Path file) {
        worker.execute(() -> {
            Supplier<String> outcome = write(format.text(kept), file);
            fx.execute(() -> note = outcome);
        });
    }

    private Supplier<String> write(String document, Path file) {
        try {
            WholeFile.writeDocument(file, WholeFile.Contents.of(document));
            return () -> texts.text("saved", file);
        } catch (IOException failed) {
            return () -> texts.text("saved.not", file, AppProblem.ofWriting(failed));
        }
    }

    /** Forwards a drill's progress to the JavaFX thread. */
    private final class ProgressListener implements DrillListener {
        @Override
        public void onProgress(DrillProgress progress) {
            fx.execute(() -> running = running.map(_ -> progress));
        }

        @Override
        public void onPrompt(Optional<DrillStep> step) {
            fx.execute(() -> pendingStep = step);
        }

        @Override
        public void onEnd(DrillOutcome outcome) {
            fx.execute(() -> {
                running = Optional.empty();
                pendingStep = Optional.empty();
                isStopping = false;
                note = () -> switch (outcome) {
                    case DrillOutcome.Done _ -> "";
                    case DrillOutcome.Stopped _ -> texts.text("phase.stopped");
                    case DrillOutcome.Failed(Problem problem) -> texts.text("phase.failed", problem);
                };
            });
        }
    }
}
