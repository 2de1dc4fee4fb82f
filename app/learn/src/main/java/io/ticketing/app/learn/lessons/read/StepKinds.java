package io.ticketing.app.learn.lessons.read;

import io.ticketing.app.learn.lessons.Heard;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.simulation.Cast;
import io.ticketing.app.learn.simulation.NodeAction;
import io.ticketing.app.learn.simulation.Sending;
import io.ticketing.app.learn.simulation.scene.NodeState;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.yaml.YamlFields;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;

/** The kinds of step, each with its options and its parser. */
final class StepKinds {
    private static final int MAX_SECONDS = 65_535;
    private static final int DEFAULT_LEASE_SECONDS = 30;

    private record Kind(List<String> fields, Function<StepFields, Step> parser) {}

    private final Map<String, Kind> kinds = new LinkedHashMap<>();
    private final TokenNames tokens = new TokenNames();
    private final List<String> actors;
    private final int nodes;

    StepKinds(Cast cast, int nodes) {
        this.actors = cast.clients();
        this.nodes = nodes;
        ResourceSteps resources = new ResourceSteps(cast.resources(), tokens);
        define("acquire", this::acquire, "by", "owner", "wait", "lease", "as", "node", "request", "reply", "expect");
        define("release", this::release, "by", "token", "node", "request", "reply", "expect");
        define("pass", this::pass, "timers", "paused", "expect");
        define("await", step -> new Step.Await(step.note(), step.actor("await"), step.expected()), "expect");
        define("disconnect", StepKinds::disconnect, "expect");
        define("read", resources::read, "by", "token", "request", "reply", "expect");
        define("write", resources::write, "by", "add", "token", "fencing", "request", "reply", "expect");
        define("deliver", StepKinds::deliver, "message", "reply", "expect");
        define("drop", step -> new Step.Drop(step.note(), step.message("drop")), "message");
        define("pause", step -> new Step.Pause(step.note(), step.actor("pause")));
        define("resume", step -> new Step.Resume(step.note(), step.actor("resume")));
        for (NodeAction action : NodeAction.values()) {
            define(YamlFields.wordOf(action), step -> changeNode(step, action), "expect");
        }
        define("check", StepKinds::checkKey, "holder", "waiters", "expired");
        define("check-value", resources::check, "value");
        define("check-client", StepKinds::checkClient, "heard");
        define("check-node", this::checkNode, "role");
    }

    private void define(String name, Function<StepFields, Step> parser, String... options) {
        List<String> fields = Stream.concat(Stream.of(name, "ask", "say"), Arrays.stream(options))
                .toList();
        kinds.put(name, new Kind(fields, parser));
    }

    List<String> names() {
        return List.copyOf(kinds.keySet());
    }

    Step read(String name, YamlFields fields) {
        Kind kind = Objects.requireNonNull(kinds.get(name), name);
        fields.allowOnly(kind.fields());
        return kind.parser().apply(new StepFields(fields, actors));
    }

    private Step acquire(StepFields step) {
        YamlFields fields = step.fields();
        return new Step.Acquire(
                step.note(),
                step.actor("by"),
                step.keys("acquire"),
                fields.number("owner", 0, Long.MAX_VALUE),
                (int) fields.seconds("wait", 0, MAX_SECONDS, 0),
                (int) fields.seconds("lease", 1, MAX_SECONDS, DEFAULT_LEASE_SECONDS),
                tokens.define(fields),
                step.expected(),
                sending(step));
    }

    private Step release(StepFields step) {
        return new Step.Release(
                step.note(),
                step.actor("by"),
                step.keys("release"),
                tokens.token(step.fields()),
                step.expected(),
                sending(step));
    }

    private Sending sending(StepFields step) {
        OptionalInt node =
                step.fields().has("node") ? OptionalInt.of(slot(step.fields(), "node")) : OptionalInt.empty();
        return new Sending(step.route(), node);
    }

    private Step pass(StepFields step) {
        YamlFields fields = step.fields();
        boolean late = fields.word("timers", List.of("on-time", "late")).equals("late");
        if (late && nodes > 1) {
            fields.problem("timers", AppProblem.of("scenario.nodes.single", "timers: late"));
        }
        Optional<String> paused = fields.has("paused") ? Optional.of(step.actor("paused")) : Optional.empty();
        long millis = 1_000 * fields.seconds("pass", 1, Scenario.MAX_SECONDS, 1);
        return new Step.Pass(step.note(), millis, late, paused, step.expected());
    }

    private static Step disconnect(StepFields step) {
        return new Step.Disconnect(step.note(), step.actor("disconnect"), step.expected());
    }

    private static Step deliver(StepFields step) {
        boolean isVerdict = step.expectsVerdict();
        return new Step.Deliver(
                step.note(),
                step.message("deliver"),
                step.fate("reply"),
                isVerdict ? List.of() : step.expected(),
                !isVerdict || step.accepted());
    }

    private Step changeNode(StepFields step, NodeAction action) {
        return new Step.ChangeNode(
                step.note(), action, slot(step.fields(), YamlFields.wordOf(action)), step.expected());
    }

    private int slot(YamlFields fields, String name) {
        if (nodes == 1) {
            fields.problem(name, AppProblem.of("scenario.nodes.needed", name));
            return 0;
        }
        return (int) fields.number(name, 0, nodes - 1L, 0);
    }

    private static Step checkKey(StepFields step) {
        YamlFields fields = step.fields();
        Optional<String> holder = fields.text("holder", AppProblem.of("scenario.is.holder", ScenarioKey.NOBODY));
        holder.filter(name -> !name.equals(ScenarioKey.NOBODY)).ifPresent(name -> step.known("holder", name));
        Optional<List<String>> waiters = fields.has("waiters")
                ? Optional.of(fields.texts("waiters", AppProblem.of("scenario.is.actors")))
                : Optional.empty();
        waiters.ifPresent(names -> names.forEach(name -> step.known("waiters", name)));
        Optional<Boolean> expired = fields.has("expired")
                ? Optional.of(fields.word("expired", List.of("false", "true")).equals("true"))
                : Optional.empty();
        return new Step.Check(step.note(), step.keys("check").first(), holder, waiters, expired);
    }

    private static Step checkClient(StepFields step) {
        step.require("heard");
        return new Step.CheckClient(
                step.note(), step.actor("check-client"), step.fields().constant("heard", List.of(Heard.values())));
    }

    private Step checkNode(StepFields step) {
        step.require("role");
        List<NodeState.Role> roles = List.of(NodeState.Role.LEADER, NodeState.Role.FOLLOWER, NodeState.Role.DOWN);
        return new Step.CheckNode(
                step.note(), slot(step.fields(), "check-node"), step.fields().constant("role", roles));
    }
}
