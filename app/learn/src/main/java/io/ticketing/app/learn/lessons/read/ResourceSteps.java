package io.ticketing.app.learn.lessons.read;

import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.lessons.TokenChoice;
import io.ticketing.app.learn.simulation.ResourceSpec;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.yaml.YamlFields;
import io.ticketing.file.NameSuggester;
import java.util.List;
import java.util.OptionalLong;

/** Parses the steps that read, write or check a resource. */
final class ResourceSteps {
    private final List<ResourceSpec> declared;
    private final TokenNames tokens;

    ResourceSteps(List<ResourceSpec> declared, TokenNames tokens) {
        this.declared = declared;
        this.tokens = tokens;
    }

    Step read(StepFields step) {
        YamlFields fields = step.fields();
        ResourceSpec resource = withValue(fields, "read");
        return new Step.Read(
                step.note(),
                step.actor("by"),
                resource.name(),
                token(fields, resource),
                resource.fencing(),
                step.accepted(),
                step.route());
    }

    Step write(StepFields step) {
        YamlFields fields = step.fields();
        ResourceSpec resource = fields.has("add") ? withValue(fields, "write") : resource(fields, "write");
        if (resource.value().isPresent()) {
            step.require("add");
        }
        if (declared.contains(resource) && fields.has("fencing")) {
            fields.problem("fencing", AppProblem.of("scenario.resource.fencing", resource.name()));
        }
        OptionalLong add = fields.number("add", -CastReader.MAX_VALUE, CastReader.MAX_VALUE);
        return new Step.Write(
                step.note(),
                step.actor("by"),
                resource.name(),
                token(fields, resource),
                resource.fencing(),
                step.accepted(),
                add,
                step.route());
    }

    Step check(StepFields step) {
        step.require("value");
        long limit = CastReader.MAX_VALUE * Scenario.MAX_STEPS;
        return new Step.CheckValue(
                step.note(),
                withValue(step.fields(), "check-value").name(),
                step.fields().number("value", -limit, limit, 0));
    }

    /** A client sends no token to a resource that is declared to ignore tokens, unless the step names one. */
    private TokenChoice token(YamlFields fields, ResourceSpec resource) {
        boolean sendsNone = declared.contains(resource) && !resource.fencing() && !fields.has("token");
        return sendsNone ? new TokenChoice.Literal(0) : tokens.token(fields);
    }

    private ResourceSpec withValue(YamlFields fields, String field) {
        ResourceSpec resource = resource(fields, field);
        if (resource.value().isEmpty() && (declared.isEmpty() || declared.contains(resource))) {
            fields.problem(field, AppProblem.of("scenario.resource.value", resource.name()));
        }
        return resource;
    }

    /** Returns the resource that a field names. In a file that declares no resources, any name stands for one. */
    private ResourceSpec resource(YamlFields fields, String field) {
        String name = fields.required(field, AppProblem.of("scenario.is.resource"));
        List<String> names = declared.stream().map(ResourceSpec::name).toList();
        if (names.contains(name)) {
            return declared.get(names.indexOf(name));
        }
        if (!names.isEmpty()) {
            fields.problem(field, AppProblem.of("scenario.resource", name, NameSuggester.hint(name, names)));
        }
        return new ResourceSpec(name, CastReader.fencing(fields), OptionalLong.empty());
    }
}
