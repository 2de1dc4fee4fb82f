package io.ticketing.installer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.CommandLines;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

class ManPageTest {
    private static final String PAGE = ManPage.of(CommandLines.describe(), "1.2.3");

    private static Stream<CommandLine> all(CommandLine command) {
        return Stream.concat(
                Stream.of(command), command.getSubcommands().values().stream().flatMap(ManPageTest::all));
    }

    @Test
    void everyCommandHasItsOwnSubsection() {
        List<String> leaves = all(CommandLines.describe())
                .filter(command -> command.getSubcommands().isEmpty())
                .filter(command -> !command.getCommandSpec().helpCommand())
                .map(command -> command.getCommandSpec().qualifiedName())
                .toList();
        assertThat(leaves).contains("ticketing serve", "ticketing history check");
        assertThat(leaves).allSatisfy(name -> assertThat(PAGE).contains(".SS \"" + name.replace("-", "\\-") + "\"\n"));
    }

    @Test
    void everyOptionThatHelpShowsIsThereAndNoOther() {
        List<OptionSpec> options = all(CommandLines.describe())
                .filter(command -> !command.getCommandSpec().helpCommand())
                .flatMap(command -> command.getCommandSpec().options().stream())
                .toList();
        assertThat(options).hasSizeGreaterThan(50).allSatisfy(option -> {
            String term = ".B " + String.join(", ", option.names()).replace("-", "\\-");
            assertThat(PAGE.contains(term)).as(term).isEqualTo(!option.hidden());
        });
    }

    @Test
    void defaultsAreWrittenOutAndNothingIsLeftOfTheTemplates() {
        assertThat(PAGE).contains("(default: 127.0.0.1:5225)").doesNotContain("${", "%n", "$$");
    }

    @Test
    void onlyKnownRequestsBeginWithAPeriod() {
        Set<String> requests = PAGE.lines()
                .filter(line -> line.startsWith(".") || line.startsWith("'"))
                .map(line -> line.split(" ", 2)[0])
                .collect(Collectors.toSet());
        assertThat(requests).containsExactlyInAnyOrder(".TH", ".ad", ".SH", ".SS", ".PP", ".TP", ".B", ".nf", ".fi");
    }

    @Command(name = "odd", description = ".hidden \\ and it's \"-x\"")
    private static final class Odd {
        @Option(names = "--say", description = "'quoted' at the beginning")
        @SuppressWarnings("unused") // The field is never used; the test needs only its annotation.
        private String say = "";
    }

    @Test
    void textThatLooksLikeARequestIsEscaped() {
        assertThat(ManPage.of(new CommandLine(new Odd()), "1"))
                .contains("odd \\- .hidden \\e and it's \"\\-x\"\n")
                .contains("\n\\&'quoted' at the beginning\n");
    }
}
