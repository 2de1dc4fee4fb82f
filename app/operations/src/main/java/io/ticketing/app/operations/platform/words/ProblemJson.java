package io.ticketing.app.operations.platform.words;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemDecoder;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

/**
 * Stores a translatable error message in JSON as its code, its arguments, and its English text for readers that do not
 * know the code.
 */
public final class ProblemJson {
    @JsonPropertyOrder({"code", "parts", "english"})
    private record Fields(String code, List<Object> parts, String english) {}

    private ProblemJson() {}

    /** Returns the Jackson module that writes and reads {@link Problem}. */
    public static JacksonModule module() {
        return new SimpleModule(Problem.class.getName())
                .addSerializer(Problem.class, new ValueSerializer<Problem>() {
                    @Override
                    public void serialize(Problem problem, JsonGenerator out, SerializationContext context) {
                        context.writeValue(out, new Fields(problem.code(), problem.parts(), problem.toString()));
                    }
                })
                .addDeserializer(Problem.class, new ValueDeserializer<Problem>() {
                    @Override
                    public Problem deserialize(JsonParser in, DeserializationContext context) {
                        return read(context.readTree(in), 1);
                    }
                });
    }

    private static Problem read(JsonNode node, int depth) {
        String english = node.path("english").asString("");
        if (depth > ProblemDecoder.MAX_DEPTH) {
            return Problem.verbatim(english);
        }
        List<Object> parts = node.path("parts")
                .valueStream()
                .<Object>map(part -> part.isObject() ? read(part, depth + 1) : part.asString(""))
                .toList();
        return StoredProblems.DECODER.fromCode(node.path("code").asString(""), parts, english);
    }
}
