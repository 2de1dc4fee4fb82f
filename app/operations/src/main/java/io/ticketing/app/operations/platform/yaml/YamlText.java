package io.ticketing.app.operations.platform.yaml;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;

/** The result of parsing a text as YAML. Lines are counted from 1. */
public sealed interface YamlText {
    record Parsed(List<Node> documents) implements YamlText {}

    /** A syntax error, with its line if the parser knows it. */
    record Malformed(Optional<Integer> line, Problem problem) implements YamlText {}

    static YamlText parse(String text) {
        try {
            List<Node> documents = new ArrayList<>();
            new Compose(LoadSettings.builder().build())
                    .composeAllFromString(text)
                    .forEach(documents::add);
            return new Parsed(documents);
        } catch (MarkedYamlEngineException notYaml) {
            return new Malformed(notYaml.getProblemMark().map(YamlText::lineOf), explain(notYaml));
        } catch (ReaderException forbidden) {
            int character = forbidden.getCodePoint();
            long line = text.substring(0, text.indexOf(character) + 1).lines().count();
            return new Malformed(
                    Optional.of((int) line), AppProblem.of("yaml.invisible", "U+%04X".formatted(character)));
        } catch (YamlEngineException | NumberFormatException | StackOverflowError notYaml) {
            // The parser throws NumberFormatException for an escape outside the Unicode range, and StackOverflowError
            // for very deep nesting.
            return new Malformed(Optional.empty(), AppProblem.of("yaml.unreadable", Problem.from(notYaml)));
        }
    }

    /** The parser can give up far below an unclosed quote or bracket, so this also says what it was reading. */
    private static Problem explain(MarkedYamlEngineException error) {
        int column = error.getProblemMark().map(Mark::getColumn).orElse(0) + 1;
        String reason = error.getProblem().replace('\n', ' ');
        Optional<Problem> inContext = error.getContextMark()
                .map(start -> AppProblem.of("yaml.context", reason, error.getContext(), lineOf(start)));
        return AppProblem.of("yaml.syntax", column, inContext.isPresent() ? inContext.get() : reason);
    }

    static int lineOf(Node node) {
        return node.getStartMark().map(YamlText::lineOf).orElse(1);
    }

    private static int lineOf(Mark mark) {
        return mark.getLine() + 1;
    }
}
