package io.ticketing.app.operations.action.release;

import io.ticketing.app.operations.action.audit.AuditTrail;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.TicketingClient;
import io.ticketing.client.WireTap;
import io.ticketing.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Force-releases locks. The console and the command line do that only through this class. It checks whether the user
 * has marked the server as read-only or production, writes each release to the audit file, sends it with the fencing
 * token that the operator saw, and records the outcome.
 *
 * <p>Releases are sent in batches, so that a long list needs few disk writes and does not flood the server. Call this
 * class on the audit trail's thread; it never blocks that thread to wait for the server.
 */
public final class ForceReleaser {
    static final int LOCKS_PER_ROUND = 250;

    private final Target target;
    private final TicketingClient client;
    private final Supplier<String> node;
    private final AuditTrail audit;
    private final Executor thread;

    /**
     * Creates a releaser for one server.
     *
     * @param target the server, with the read-only and production marks of all its nodes
     * @param node supplies the address that is written to the audit file for a request
     * @param thread the audit trail's thread
     */
    public ForceReleaser(
            Target target, TicketingClient client, Supplier<String> node, AuditTrail audit, Executor thread) {
        this.target = target;
        this.client = client;
        this.node = node;
        this.audit = audit;
        this.thread = thread;
    }

    /** Returns an error message if the server is marked read-only, so that no request may be sent to it. */
    public static Optional<Problem> checkReadOnly(Target target) {
        return target.safeguards().readOnly()
                ? Optional.of(AppProblem.of("readonly.profile", target.name()))
                : Optional.empty();
    }

    /**
     * Releases the locks. The future never fails, and contains one result for each lock, in order.
     *
     * @param requests the result of {@link ForceReleaseRequest#requests}
     * @param tap receives the bytes of all requests
     * @param progress receives the results so far after each batch except the last, on the audit trail's thread
     */
    public CompletableFuture<List<ReleaseResult>> release(
            ForceReleaseRequest request,
            List<RequestEntry> requests,
            WireTap tap,
            Consumer<List<ReleaseResult>> progress) {
        Run run = new Run(request.locks(), requests, tap, progress);
        checkReadOnly(target)
                .or(() -> ForceReleaseRequest.checkLimit(request.locks().size()))
                .or(() -> checkConfirmed(request))
                .ifPresentOrElse(problem -> run.endWith(new ReleaseResult.Forbidden(problem)), run::sendRound);
        return run.end;
    }

    private Optional<Problem> checkConfirmed(ForceReleaseRequest request) {
        if (!target.safeguards().production() || request.isConfirmed()) {
            return Optional.empty();
        }
        return Optional.of(
                request.locks().size() == 1
                        ? AppProblem.of("production", target.name())
                        : AppProblem.of("production.several", target.name()));
    }

    private static boolean isAnswer(ReleaseOutcome outcome) {
        return switch (outcome) {
            case ReleaseOutcome.Released _, ReleaseOutcome.NotCurrent _, ReleaseOutcome.OtherKeySet _ -> true;
            case ReleaseOutcome.Moved _, ReleaseOutcome.Refused _, ReleaseOutcome.Unknown _ -> false;
        };
    }

    /** The state of one force release in progress. */
    private final class Run {
        private final List<SeenLock> locks;
        private final List<RequestEntry> requests;
        private final WireTap tap;
        private final Consumer<List<ReleaseResult>> progress;
        private final List<ReleaseResult> results = new ArrayList<>();
        private final CompletableFuture<List<ReleaseResult>> end = new CompletableFuture<>();

        Run(List<SeenLock> locks, List<RequestEntry> requests, WireTap tap, Consumer<List<ReleaseResult>> progress) {
            this.locks = locks;
            this.requests = requests;
            this.tap = tap;
            this.progress = progress;
        }

        void sendRound() {
            int from = results.size();
            int to = Math.min(from + LOCKS_PER_ROUND, locks.size());
            List<AuditTrail.Request> round = IntStream.range(from, to)
                    .mapToObj(i -> new AuditTrail.Request(
                            requests.get(i), locks.get(i).keys(), locks.get(i).holder()))
                    .toList();
            Optional<Problem> unwritten = audit.begin(target, node.get(), round);
            if (unwritten.isPresent()) {
                endWith(new ReleaseResult.Forbidden(
                        from == 0
                                ? AppProblem.of("audit.unsent", unwritten.get())
                                : AppProblem.of("audit.unsent.rest", unwritten.get(), from)));
                return;
            }
            List<CompletableFuture<ReleaseOutcome>> replies = locks.subList(from, to).stream()
                    .map(lock -> client.release(lock.request(), tap))
                    .toList();
            var _ = CompletableFuture.allOf(replies.toArray(CompletableFuture<?>[]::new))
                    .thenRunAsync(
                            () -> endRound(replies.stream()
                                    .map(CompletableFuture::join)
                                    .toList()),
                            thread);
        }

        private void endRound(List<ReleaseOutcome> outcomes) {
            Map<Long, RequestStatus> statuses = new LinkedHashMap<>();
            for (ReleaseOutcome outcome : outcomes) {
                ReleaseResult result = new ReleaseResult.Attempted(outcome);
                statuses.put(requests.get(results.size()).id(), result.status());
                results.add(result);
            }
            audit.ended(statuses, node.get());
            if (locks.size() > 1) {
                // The audit trail records the next holder of the key only after a single release.
                audit.forget(statuses.keySet());
            }
            if (results.size() < locks.size() && outcomes.stream().anyMatch(ForceReleaser::isAnswer)) {
                progress.accept(List.copyOf(results));
                sendRound();
            } else {
                endWith(new ReleaseResult.Skipped());
            }
        }

        void endWith(ReleaseResult ofTheRest) {
            results.addAll(Collections.nCopies(locks.size() - results.size(), ofTheRest));
            end.complete(List.copyOf(results));
        }
    }
}
