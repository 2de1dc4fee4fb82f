package io.ticketing.app.learn.lessons.read;

import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.simulation.Cast;
import io.ticketing.app.learn.simulation.ClientClock;
import io.ticketing.app.learn.simulation.ResourceSpec;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.yaml.YamlFields;
import io.ticketing.app.operations.platform.yaml.YamlProblems;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.snakeyaml.engine.v2.nodes.MappingNode;

/** Parses the resources and the clients' clocks of a scenario or a puzzle. */
public final class CastReader {
    /** The limit of a first value and of a change, in both directions. */
    public static final long MAX_VALUE = 1_000_000;

    private static final int MAX_RESOURCES = 4;
    private static final int MAX_RATE_PERCENT = 1_000;

    private CastReader() {}

    public static List<ResourceSpec> resources(YamlFields file, YamlProblems problems) {
        List<ResourceSpec> resources = new ArrayList<>();
        entries(file, "resources", "{balance: {value: 100}}", problems).forEach((name, fields) -> {
            fields.allowOnly(List.of("value", "fencing"));
            resources.add(new ResourceSpec(name, fencing(fields), fields.number("value", -MAX_VALUE, MAX_VALUE)));
        });
        if (resources.size() > MAX_RESOURCES) {
            file.problem("resources", AppProblem.of("scenario.resources.many", MAX_RESOURCES));
        }
        return List.copyOf(resources);
    }

    static boolean fencing(YamlFields fields) {
        return fields.word("fencing", List.of("on", "off")).equals("on");
    }

    public static Map<String, ClientClock> clocks(YamlFields file, List<String> actors, YamlProblems problems) {
        Map<String, ClientClock> clocks = new HashMap<>();
        entries(file, "clocks", "{ada: {rate: 50}}", problems).forEach((actor, fields) -> {
            new StepFields(fields, actors).known(actor, actor);
            fields.allowOnly(List.of("rate", "offset"));
            long offset = fields.seconds("offset", 0, Scenario.MAX_SECONDS, 0);
            long rate = fields.number("rate", 0, MAX_RATE_PERCENT, ClientClock.EXACT.ratePercent());
            clocks.put(actor, new ClientClock(offset, (int) rate));
        });
        return Map.copyOf(clocks);
    }

    /** Returns the entries of a field that maps names to their settings. */
    private static Map<String, YamlFields> entries(
            YamlFields file, String field, String example, YamlProblems problems) {
        Map<String, YamlFields> entries = new LinkedHashMap<>();
        Problem wrongShape = AppProblem.of("scenario.entries", field, example);
        if (file.find(field).orElse(null) instanceof MappingNode mapping) {
            YamlFields named = YamlFields.of(mapping, problems);
            for (String name : named.names()) {
                if (!name.isBlank() && named.find(name).orElse(null) instanceof MappingNode settings) {
                    entries.put(name, YamlFields.of(settings, problems));
                } else {
                    named.problem(name, wrongShape);
                }
            }
        } else if (file.has(field)) {
            file.problem(field, wrongShape);
        }
        return entries;
    }

    /** Returns the cast with the keys that the steps name, and with the resources that only a write names. */
    static Cast complete(Cast declared, List<Step> steps) {
        Map<String, ResourceSpec> resources = new LinkedHashMap<>();
        declared.resources().forEach(resource -> resources.put(resource.name(), resource));
        Set<Key> keys = new LinkedHashSet<>();
        for (Step step : steps) {
            if (step instanceof Step.LockRequest request) {
                keys.addAll(request.keys().keys());
            } else if (step instanceof Step.Write write) {
                resources.putIfAbsent(
                        write.resource(), new ResourceSpec(write.resource(), write.fencing(), OptionalLong.empty()));
            }
        }
        return new Cast(declared.clients(), declared.clocks(), List.copyOf(keys), List.copyOf(resources.values()));
    }
}
