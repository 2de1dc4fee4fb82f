package io.ticketing.app.cli.learn;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Implements {@code ticketing scenario list}. */
@CommandLine.Command(
        name = "list",
        description =
                "List the bundled scenarios and lessons, with the rows of the specification that they demonstrate.",
        footer = "  ticketing scenario list --json | jq -r 'select(.rows | index(\"A5\")).name'")
final class ScenarioListCommand extends BaseCommand {
    @Option(names = "--json", description = "Print one JSON object for each scenario.")
    private boolean json;

    @Override
    protected ExitCode run() {
        List<Scenario> scenarios = ScenarioFiles.all();
        int widest = scenarios.stream()
                .mapToInt(scenario -> scenario.name().length())
                .max()
                .orElse(0);
        Printer printer = new Printer(out(), json);
        for (Scenario scenario : scenarios) {
            List<String> rows = scenario.rows().stream().map(Enum::name).toList();
            printer.print(
                    scenario.name() + " ".repeat(widest - scenario.name().length()) + "  " + scenario.title() + "  "
                            + rows.stream().collect(Collectors.joining(", ", "[", "]")),
                    "name",
                    scenario.name(),
                    "title",
                    scenario.title(),
                    "rows",
                    rows);
        }
        return ExitCode.OK;
    }
}
