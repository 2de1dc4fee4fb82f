package io.ticketing.app.system.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.ticketing.testing.TestPorts;
import io.ticketing.testing.TestPostgres;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.regex.Pattern;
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

    /** The ports of this many clusters fit between each other in the block of {@link TestPorts}. */
    private static final int MAX_PARALLEL = 4;

    private static final int PORT_STEP = 20;

    private final BlockingQueue<Integer> freePorts = new LinkedBlockingQueue<>();

    private final ExecutorService drills =
            Executors.newFixedThreadPool(Integer.getInteger("ticketing.drills.parallel", 1));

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
        Pattern pattern = Pattern.compile(System.getProperty("ticketing.drills.variants", "^$"));
        List<Recipe> chosen = Recipe.ALL.stream()
                .filter(recipe -> pattern.matcher(PREFIX + recipe).find())
                .toList();
        if (chosen.isEmpty()) {
            return List.of();
        }
        for (int i = 0; i < MAX_PARALLEL; i++) {
            freePorts.add(TestPorts.first() + i * PORT_STEP);
        }
        // No cluster reaches the last port of the block.
        postgres = TestPostgres.startOn(TestPorts.first() + TestPorts.COUNT - 1);
        Edition printed = Edition.printed(folder);
        Edition shortened = Edition.shortened(folder);
        return Collections.nCopies(Integer.getInteger("ticketing.drills.times", 1), chosen).stream()
                .flatMap(List::stream)
                .map(recipe -> {
                    // A leader's lease is already as short as its page allows.
                    Edition edition = recipe.page().equals("leader") ? printed : shortened;
                    Future<JsonNode> report = drills.submit(() -> drill(recipe, edition, folder));
                    return dynamicTest(PREFIX + recipe, () -> assertPassed(recipe, report.get()));
                })
                .toList();
    }

    private JsonNode drill(Recipe recipe, Edition edition, Path folder) throws Exception {
        int port = freePorts.take();
        try (Application application = new Application(recipe, edition, folder, postgres)) {
            application.shell.program(
                    "workers",
                    "trap wait TERM; for i in $(seq %s); do worker $i & done; wait".formatted(recipe.workers()));
            String output = application.shell.run(
                    "ticketing drill --port " + port + " --check check --json drill.json -- workers");
            System.out.println(PREFIX + recipe + "\n" + output);
            return JsonMapper.builder().build().readTree(application.folder.resolve("drill.json"));
        } finally {
            freePorts.add(port);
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
