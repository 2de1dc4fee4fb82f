package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.drills.plans.PlanClock;
import io.ticketing.app.drills.plans.PlanReader;
import io.ticketing.app.drills.plans.PlanRepeater;
import io.ticketing.app.drills.plans.RepeatedPlan;
import io.ticketing.app.drills.plans.RequestDesk;
import io.ticketing.app.drills.run.LabControls;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.platform.yaml.YamlProblem;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.problem.Problem;
import io.ticketing.shell.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Plays one plan at a time in the console, on a local cluster that is started for it. Use it only on the JavaFX thread. */
final class PlanRun {
    private static final int MAX_PROBLEMS = 3;

    private final Texts texts = Texts.forPackageOf(PlanRun.class);
    private final TestServices services;
    private final Consumer<RepeatedPlan> onResult;
    private final Consumer<Supplier<String>> say;

    /** The plan that waits for its cluster. It waits for ever if the user would rather stay with the present one. */
    private Optional<Wanted> wanted = Optional.empty();

    private Optional<Playing> playing = Optional.empty();
    private volatile ConsoleState state = ConsoleState.EMPTY;

    private record Wanted(String name, FaultPlan plan, Intent.StartLocalCluster cluster) {}

    private record Playing(String name, FutureTask<Void> task) {}

    PlanRun(TestServices services, Consumer<RepeatedPlan> onResult, Consumer<Supplier<String>> say) {
        this.services = services;
        this.onResult = onResult;
        this.say = say;
    }

    /** Returns the name of the plan that is being played. */
    Optional<String> name() {
        return playing.map(Playing::name);
    }

    /** Reads the plan and asks for its cluster. The edition must differ from those of earlier calls. */
    void start(Path file, long edition) {
        services.background().execute(() -> {
            PlanReader.Outcome read = PlanReader.read(file);
            services.fx().execute(() -> {
                switch (read) {
                    case PlanReader.Valid(FaultPlan plan) -> askForCluster(file, plan, edition);
                    case PlanReader.Unreadable(List<YamlProblem> problems) ->
                        say.accept(() -> texts.text(
                                "play.unreadable",
                                problems.stream()
                                        .limit(MAX_PROBLEMS)
                                        .map(found -> found.location() + ": " + Texts.localized(found.problem()))
                                        .collect(Collectors.joining("\n"))));
                }
            });
        });
    }

    private void askForCluster(Path file, FaultPlan plan, long edition) {
        if (plan.needsApplication()) {
            say.accept(() -> texts.text("play.application", Shell.local().line(file.toString())));
            return;
        }
        say.accept(() -> "");
        wanted = Optional.of(new Wanted(String.valueOf(file.getFileName()), plan, plan.cluster(edition)));
        services.intents().accept(plan.cluster(edition));
    }

    /** Begins to play once the console shows the plan's cluster. */
    void accept(ConsoleState next, Optional<LabControls> shown) {
        state = next;
        wanted.ifPresent(plan -> shown.filter(cluster -> cluster.origin().equals(plan.cluster))
                .ifPresent(cluster -> play(plan, cluster)));
    }

    private void play(Wanted plan, LabControls cluster) {
        wanted = Optional.empty();
        RequestDesk desk = new RequestDesk(
                () -> state,
                intent -> services.fx().execute(() -> services.intents().accept(intent)),
                services.owners());
        PlanRepeater repeater = new PlanRepeater(
                plan.plan, plan.plan.seed().orElse(plan.cluster.edition()), cluster, desk, PlanClock.SYSTEM);
        FutureTask<Void> task = new FutureTask<>(() -> playAndTell(repeater, plan.name), null);
        playing = Optional.of(new Playing(plan.name, task));
        services.background().execute(task);
    }

    private void playAndTell(PlanRepeater repeater, String name) {
        try {
            RepeatedPlan result = repeater.play(name);
            end(() -> onResult.accept(result));
        } catch (IOException | RuntimeException failed) {
            end(() -> say.accept(() -> texts.text("play.failed", Problem.from(failed))));
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
        }
    }

    /** The outcome of a cancelled plan is dropped, because the console may show another cluster by now. */
    private void end(Runnable tell) {
        services.fx().execute(() -> {
            if (playing.isPresent()) {
                playing = Optional.empty();
                tell.run();
            }
        });
    }

    /** Stops the plan, whose faults are then undone. */
    void cancel() {
        playing.ifPresent(plan -> {
            plan.task.cancel(true);
            say.accept(() -> texts.text("play.stopped"));
        });
        playing = Optional.empty();
    }
}
