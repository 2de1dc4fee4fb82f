package io.ticketing.app.learn.lessons.run;

import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.simulation.SentRequest;
import io.ticketing.app.learn.simulation.StepEffect;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.learn.simulation.scene.Transition;
import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of running one step of a scenario.
 *
 * @param atNanos when the step ended, measured from the start of the scenario
 * @param asked the request that the step sent; null if it sent none
 * @param effects what the step caused, in order, including replies to earlier requests
 * @param before the keys in the lock table before the step, in byte order; empty on a real server
 * @param after the keys in the lock table after the step, in the same form
 * @param transitions what the stage shows; empty for a check, and on a real server
 * @param mismatch the difference between what was expected and what happened; empty if there is none
 */
public record StepReport(
        Step step,
        long atNanos,
        @Nullable SentRequest asked,
        List<StepEffect> effects,
        List<ScenarioKey> before,
        List<ScenarioKey> after,
        List<Transition> transitions,
        Optional<Problem> mismatch) {}
