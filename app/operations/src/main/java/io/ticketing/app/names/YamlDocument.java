package io.ticketing.app.names;

import io.ticketing.app.words.AppProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * A parsed part of a YAML file. A file with a syntax error is parsed entry by entry, so that the error costs only its own entry.
 *
 * @param firstLine the line of the file, counted from 1, at which the parsed text began
 */
record YamlDocument(Node root, int firstLine) {
    int lineOf(Node node) {
        return firstLine + node.getStartMark().map(Mark::getLine).orElse(0);
    }

    /** Passes on the documents of the file in their order, and tells {@code reading} what could not be parsed. */
    static void parse(String text, NamesReading reading, Consumer<YamlDocument> documents) {
        YamlLines file = YamlLines.of(text, reading);
        Attempt whole = Attempt.on(file);
        for (Attempt part : whole.isParsed()
                ? List.of(whole)
                : file.entries().stream().map(Attempt::on).toList()) {
            if (part.lines().hasComments()) {
                reading.forbidRewriting();
            }
            if (!part.isParsed()) {
                reading.leaveOutEntry(part.errorLine(), AppProblem.of("names.yaml"));
            }
            part.roots()
                    .forEach(root ->
                            documents.accept(new YamlDocument(root, part.lines().firstLine())));
        }
    }

    /** @param errorLine 0 if the lines were parsed */
    private record Attempt(YamlLines lines, List<Node> roots, int errorLine) {
        /** Missing quotes are added only after a failure, so that valid YAML keeps its meaning. */
        static Attempt on(YamlLines lines) {
            Attempt asWritten = compose(lines);
            return asWritten.isParsed() ? asWritten : compose(lines.withMissingQuotes());
        }

        private static Attempt compose(YamlLines lines) {
            try {
                List<Node> roots = new ArrayList<>();
                new Compose(LoadSettings.builder().build())
                        .composeAllFromString(lines.text())
                        .forEach(roots::add);
                return new Attempt(lines, roots, 0);
            } catch (MarkedYamlEngineException wrong) {
                return new Attempt(lines, List.of(), lines.firstLine() + lineOf(wrong, lines));
            } catch (YamlEngineException | NumberFormatException | StackOverflowError _) {
                // The last two are the parser's answers to an escape beyond Unicode, and to thousands of levels.
                return new Attempt(lines, List.of(), lines.firstLine());
            }
        }

        /** The parser notices an open quote or bracket only at the end of the text; its context says where it was opened. */
        private static int lineOf(MarkedYamlEngineException wrong, YamlLines lines) {
            return wrong.getProblemMark()
                    .filter(mark -> mark.getLine() < lines.lines().size())
                    .or(wrong::getContextMark)
                    .map(mark -> Math.min(mark.getLine(), lines.lines().size() - 1))
                    .orElse(0);
        }

        boolean isParsed() {
            return errorLine == 0;
        }
    }
}
