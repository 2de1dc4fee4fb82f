package io.ticketing.app;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks rules for the packages of the whole program. Only this module has them all on its class path. */
@AnalyzeClasses(packages = "io.ticketing", importOptions = MainClasses.class)
class PackagesTest {
    @ArchTest
    static final ArchRule NO_PACKAGES_DEPEND_ON_EACH_OTHER_IN_A_CYCLE =
            slices().matching("io.ticketing.(**)").should().beFreeOfCycles();

    private static final Path ROOT = Path.of("../..");
    private static final Path MAP = ROOT.resolve("docs/architecture.md");

    @ArchTest
    static void everyPackageIsOnTheMap(JavaClasses classes) throws IOException {
        String map = Files.readString(MAP);

        assertThat(classes.stream()
                        .filter(type -> !type.getSimpleName().equals("package-info"))
                        .map(type -> type.getPackageName().substring("io.ticketing.".length()))
                        .distinct()
                        .filter(name -> !name.endsWith(".proto") && !map.contains("`" + name + "`")))
                .isEmpty();
    }

    @Test
    void everyClassOnTheMapExists() throws IOException {
        Set<String> files = new HashSet<>();
        for (String module :
                List.of("protocol-client", "server", "app/operations", "app/lab", "app/console", "app/cli")) {
            try (Stream<Path> sources = Files.walk(ROOT.resolve(module).resolve("src"))) {
                sources.forEach(source -> files.add(source.getFileName().toString()));
            }
        }

        assertThat(Pattern.compile("`([A-Z][a-z]\\w+)`")
                        .matcher(Files.readString(MAP))
                        .results()
                        .map(name -> name.group(1)))
                .isNotEmpty()
                .allMatch(name -> files.contains(name + ".java"));
    }
}
