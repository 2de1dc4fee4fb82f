package io.ticketing.app.console.views.keys.acquire;

import io.ticketing.app.console.views.actions.requests.AcquireForm;
import io.ticketing.app.console.views.actions.requests.ReleaseForm;
import io.ticketing.app.console.views.keys.KeyRow;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.operations.action.AcquireLimits;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.story.Ordinals;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Grace;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.ServerFacts;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.client.ConnectionState;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyProblem;
import io.ticketing.protocol.KeyText;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.StringJoiner;
import java.util.function.LongSupplier;

/** Tells what the server would do with a request, by applying the rows of the specification to the observed state. */
final class RequestForecast {
    private final Texts texts = Texts.forPackageOf(RequestForecast.class);
    private final KeysViewModel keys;
    private final NameLookup names;
    private final LongSupplier nanoTime;

    RequestForecast(KeysViewModel keys, NameLookup names, LongSupplier nanoTime) {
        this.keys = keys;
        this.names = names;
        this.nanoTime = nanoTime;
    }

    String of(AcquireForm form, Optional<HostPort> node) {
        Optional<KeyProblem> problem = form.keyProblem();
        if (problem.isPresent()) {
            return ofInvalid(problem.get(), form.key());
        }
        if (!form.isValid()) {
            return texts.text("expect.incomplete");
        }
        Optional<AcquireLimits> exceeded =
                AcquireLimits.narrowedBy(keys.state().client()).filter(limits -> exceeds(form, limits));
        if (exceeded.isPresent()) {
            return texts.text(
                    "expect.toolong",
                    Formats.duration(Duration.ofSeconds(exceeded.get().waitSeconds())),
                    Formats.duration(Duration.ofSeconds(exceeded.get().leaseSeconds())));
        }
        Key key = Key.of(KeyText.ofField(form.key()));
        Optional<KeyRow> row = keys.row(key);
        if (row.isEmpty() && new KeyPattern(key.text()).hasId()) {
            return texts.text("expect.pattern");
        }
        Optional<String> obstacle = obstacle(node);
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        if (!keys.state().link().isLive() || keys.isPartial()) {
            return texts.text("expect.stale");
        }
        boolean mayWait = !form.parsedWaitSeconds().equals(OptionalInt.of(0));
        return Grace.of(keys.state().nodes())
                .map(grace -> ofGrace(grace, row.map(KeyRow::state), mayWait))
                .or(() -> row.map(known -> ofRegistered(known, mayWait)))
                .orElseGet(this::ofFree);
    }

    private String ofGrace(Grace grace, Optional<ReportedKey> key, boolean mayWait) {
        StringJoiner sentences = new StringJoiner(" ");
        sentences.add(texts.text("expect.grace", Formats.duration(grace.leftAt(nanoTime.getAsLong()))));
        if (mayWait) {
            key.map(this::placeIn).ifPresent(sentences::add);
        } else {
            sentences.add(texts.text("expect.nowait"));
        }
        return sentences.toString();
    }

    String of(ReleaseForm form, Optional<HostPort> node) {
        Optional<KeyProblem> problem = form.keyProblem();
        if (problem.isPresent()) {
            return texts.text(problem.get() == KeyProblem.EMPTY ? "expect.empty" : "expect.invalid");
        }
        return form.intent(node).map(this::ofRelease).orElseGet(() -> texts.text("expect.token"));
    }

    private String ofRelease(Intent.Release release) {
        Optional<ReportedKey> key = keys.row(release.key()).map(KeyRow::state);
        return switch (keys.riskOf(release)) {
            case OTHER_CLIENT -> texts.text("expect.release.other");
            case NOBODY ->
                obstacle(release.node())
                        .orElseGet(() -> texts.text(key.isEmpty() ? "expect.release.free" : "expect.release.stale"));
            case OWN_LOCK ->
                !holdsNow(release.key(), release.fencingToken())
                        ? texts.text("expect.release.expired")
                        : obstacle(release.node())
                                .orElseGet(() -> texts.text(key.filter(own -> keys.state()
                                                        .link()
                                                        .isLive()
                                                && Grace.of(keys.state().nodes())
                                                        .isEmpty()
                                                && (own.waiters() > 0
                                                        || !keys.state().nodes().isRelay()))
                                        .map(own ->
                                                own.waiters() == 0 ? "expect.release.own" : "expect.release.own.queue")
                                        .orElse("expect.release.own.stale")));
        };
    }

    /** The server still reports a lock whose lease has ended, until somebody takes the key over or it is swept. */
    private boolean holdsNow(Key key, long fencingToken) {
        return keys.state()
                .heldLock(key, fencingToken)
                .filter(lock -> lock.isHeldAt(nanoTime.getAsLong()))
                .isPresent();
    }

    /** Returns why the request would not reach the node whose keys are shown, or empty if it would. */
    private Optional<String> obstacle(Optional<HostPort> node) {
        ConsoleState state = keys.state();
        if (state.client() instanceof ConnectionState.Rejected rejected) {
            return Optional.of(texts.text("expect.rejected", rejected.refusal().problem()));
        }
        Optional<String> chosen = node.map(address -> state.nodeNameOf(address.toString()));
        if (chosen.isPresent() && !chosen.equals(state.nodes().leader().map(NodeState::name))) {
            return Optional.of(texts.text("expect.node", chosen.get()));
        }
        if (state.nodes().missingLeader().isPresent() && !state.nodes().isRelay()) {
            return Optional.of(texts.text("expect.leaderless"));
        }
        return state.client() instanceof ConnectionState.Connected
                ? Optional.empty()
                : Optional.of(texts.text("expect.unconnected"));
    }

    private static boolean exceeds(AcquireForm form, AcquireLimits limits) {
        return form.parsedWaitSeconds().orElse(0) > limits.waitSeconds()
                || form.parsedLeaseSeconds().orElse(0) > limits.leaseSeconds();
    }

    private String ofInvalid(KeyProblem problem, String typed) {
        if (problem == KeyProblem.EMPTY) {
            return texts.text("expect.empty");
        }
        return texts.text(typed.strip().contains(" ") ? "expect.several" : "expect.invalid");
    }

    private String ofFree() {
        if (keys.state().nodes().isRelay()) {
            return texts.text("expect.unseen");
        }
        ServerFacts facts = keys.state().facts();
        return texts.text(
                isReached(facts.welcome().getLimits().getKeys(), facts.keysInAll())
                        ? "expect.keylimit"
                        : "expect.free");
    }

    private String ofRegistered(KeyRow row, boolean mayWait) {
        ReportedKey key = row.state();
        if (key.waiters() == 0 && key.isExpiredAt(nanoTime.getAsLong())) {
            return texts.text("expect.expired");
        }
        StringJoiner sentences = new StringJoiner(" ");
        sentences.add(
                key.holder() != null && holdsNow(key.key(), key.holder().fencingToken())
                        ? texts.text("expect.own")
                        : holderOf(key));
        if (key.setKeys().size() > 1) {
            sentences.add(texts.text("expect.set", key.setKeys().size() - 1));
        }
        return sentences
                .add(mayWait ? placeIn(key) : texts.text("expect.nowait"))
                .toString();
    }

    private String holderOf(ReportedKey key) {
        ObservedHolder holder = key.holder();
        if (holder == null) {
            return texts.text(keys.state().nodes().isRelay() ? "expect.unseen" : "expect.reserved");
        }
        String address = holder.address();
        String name = address.isEmpty()
                ? texts.text("somebody")
                : names.clientName(address).orElseGet(() -> names.client(address));
        return texts.text(key.waiters() == 0 ? "expect.held" : "expect.held.queue", name, Formats.count(key.waiters()));
    }

    private String placeIn(ReportedKey key) {
        ServerFacts facts = keys.state().facts();
        if (isReached(facts.welcome().getLimits().getWaitersPerKey(), key.waiters())) {
            return texts.text("expect.full");
        }
        if (isReached(facts.welcome().getLimits().getWaiters(), facts.figures().getWaiters())) {
            return texts.text("expect.waiterlimit");
        }
        boolean isWaiting = keys.state().requests().stream()
                .anyMatch(entry -> entry.isWaiting() && entry.key().equals(key.key()));
        return texts.text(isWaiting ? "expect.again" : "expect.place", Ordinals.of(key.waiters() + 1));
    }

    /** A limit of 0 means that the server has not reported one. */
    private static boolean isReached(int limit, int count) {
        return limit > 0 && count >= limit;
    }
}
