package io.ticketing.app.scenario;

import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a step did.
 *
 * @param atNanos when it ended, from the scenario's beginning
 * @param asked the request that it sent; null when it sent none
 * @param written what came of its write; null when it made none, and at a server that is asked as clients ask it
 * @param effects what came of it, in order; replies to earlier requests too
 * @param before the registered keys before it, in byte order; empty at a server that is asked as clients ask it
 * @param after the same behind it
 * @param mismatch a sentence with what was expected and what came instead; empty when it went as written
 */
public record StepReport(
        Step step,
        long atNanos,
        @Nullable SentRequest asked,
        @Nullable WriteResult written,
        List<StepEffect> effects,
        List<ScenarioKey> before,
        List<ScenarioKey> after,
        Optional<Problem> mismatch) {}
