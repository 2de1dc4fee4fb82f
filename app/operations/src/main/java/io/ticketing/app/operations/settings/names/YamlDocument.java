package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.platform.words.AppProblem;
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
 * A parsed part of a YAML file. A file with a syntax error is parsed one list item or section at a time, so that only
 * the faulty one is lost.
 *
 * @param firstLine the line number in the file, starting at 1, at which the parsed text begins
 */
record YamlDocument(Node root, int firstLine) {
    int lineOf(Node node) {
        return firstLine + node.getStartMark().map(Mark::getLine).orElse(0);
    }

    /**
     * Passes the file's documents to the consumer in order, and reports the parts that cannot be parsed to
     * {@code collector}.
     */
    static void parse(String text, NamesCollector collector, Consumer<YamlDocument> documents) {
        YamlLines file = YamlLines.of(text, collector);
        Attempt whole = Attempt.on(file);
        for (Attempt part : whole.isParsed()
                ? List.of(whole)
                : file.entries().stream().map(Attempt::on).toList()) {
            if (part.lines().hasComments()) {
                collector.forbidRewriting();
            }
            if (!part.isParsed()) {
                collector.leaveOutEntry(part.errorLine(), AppProblem.of("names.yaml"));
            }
            part.roots()
                    .forEach(root ->
                            documents.accept(new YamlDocument(root, part.lines().firstLine())));
        }
    }

    /**
     * The result of trying to parse some lines.
     *
     * @param errorLine the line of the syntax error, or 0 if parsing succeeded
     */
    private record Attempt(YamlLines lines, List<Node> roots, int errorLine) {
        /** Parses the lines. Missing quotes are added only after a failure, so that valid YAML keeps its meaning. */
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
                // The parser throws the last two for an escape outside the Unicode range and for thousands of nesting
                // levels.
                return new Attempt(lines, List.of(), lines.firstLine());
            }
        }

        /**
         * Returns the line of a syntax error. The parser detects an unclosed quote or bracket only at the end of the
         * text, so the error's context is then used to find where it was opened.
         */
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
