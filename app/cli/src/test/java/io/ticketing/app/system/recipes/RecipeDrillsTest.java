package io.ticketing.app.system.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.system.verdicts.ChosenDrills;
import io.ticketing.testing.TestPorts;
import io.ticketing.testing.TestPostgres;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Plays the built-in plan against the recipes. Each drill takes minutes, so only a release runs any. */
@Tag("clients")
@Tag("long")
public class RecipeDrillsTest {
    private static final String PREFIX = "recipe-";

    private final ChosenDrills drills = new ChosenDrills();

    private TestPostgres postgres;

    /** Returns the names by which {@code -Dticketing.drills.variants} chooses among these drills. */
    public static Stream<String> names() {
        return Recipe.ALL.stream().map(recipe -> PREFIX + recipe);
    }

    @AfterEach
    void awaitTheDrillsAndStopPostgres() throws Exception {
        drills.close();
        if (postgres != null) {
            postgres.close();
        }
    }

    @TestFactory
    List<DynamicTest> eachRecipePassesTheBuiltInPlan(@TempDir Path folder) throws Exception {
        List<Recipe> chosen = ChosenDrills.among(Recipe.ALL, recipe -> PREFIX + recipe);
        if (chosen.isEmpty()) {
            return List.of();
        }
        // No cluster reaches the last port of the block.
        postgres = TestPostgres.startOn(TestPorts.first() + TestPorts.COUNT - 1);
        Edition printed = Edition.printed(folder);
        Edition shortened = Edition.shortened(folder);
        return chosen.stream()
                .map(recipe -> {
                    // A leader's lease is already as short as its page allows.
                    Edition edition = recipe.page().equals("leader") ? printed : shortened;
                    return drills.start(
                            PREFIX + recipe, port -> assertPassed(recipe, drill(recipe, edition, port, folder)));
                })
                .toList();
    }

    private JsonNode drill(Recipe recipe, Edition edition, int port, Path folder) throws Exception {
        try (Application application = new Application(recipe, edition, folder, postgres)) {
            application.shell.program(
                    "workers",
                    "trap wait TERM; for i in $(seq %s); do worker $i & done; wait".formatted(recipe.workers()));
            String output = application.shell.run(
                    "ticketing drill --port " + port + " --check check --json drill.json -- workers");
            System.out.println(PREFIX + recipe + "\n" + output);
            return JsonMapper.builder().build().readTree(application.folder.resolve("drill.json"));
        }
    }

    private static void assertPassed(Recipe recipe, JsonNode report) {
        assertThat(report.requiredAt("/application/verdict").asString())
                .as("%s: %s", recipe, report.at("/application/reason"))
                .isEqualTo("passed");
        assertThat(report.requiredAt("/service/verdict").asString())
                .as("%s: %s", recipe, report.at("/service/reason"))
                .isEqualTo("sound");
    }
}
