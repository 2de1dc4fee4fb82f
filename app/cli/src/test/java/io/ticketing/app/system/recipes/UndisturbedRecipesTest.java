package io.ticketing.app.system.recipes;

import static io.ticketing.app.system.recipes.RecipesTest.addressOf;
import static io.ticketing.app.system.recipes.RecipesTest.ask;
import static io.ticketing.app.system.recipes.RecipesTest.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.server.TicketingServer;
import io.ticketing.testing.TestPostgres;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The diagnosis needs a long look at a recipe, so all of them run at once, each on a server of its own. */
@Tag("clients")
@Tag("long")
class UndisturbedRecipesTest {
    /** The diagnosis needs five steps of 10 s to see a leak, and 30 s for most other findings. */
    private static final int WATCHED_SECONDS = 60;

    private static final Map<Recipe, Undisturbed> UNDISTURBED = new HashMap<>();

    @TempDir
    static Path folder;

    @AutoClose
    private static TestPostgres postgres;

    private record Undisturbed(Application application, TicketingServer server) {}

    @BeforeAll
    static void startEachRecipe() throws Exception {
        postgres = TestPostgres.start();
        Edition printed = Edition.printed(folder);
        for (Recipe recipe : Recipe.ALL) {
            Undisturbed run = new Undisturbed(new Application(recipe, printed, folder, postgres), Servers.start());
            UNDISTURBED.put(recipe, run);
            run.application().startWorkers(addressOf(run.server()));
        }
    }

    @AfterAll
    static void stopEachRecipe() throws Exception {
        for (Undisturbed run : UNDISTURBED.values()) {
            run.application().close();
        }
        UNDISTURBED.values().forEach(run -> run.server().close());
        UNDISTURBED.clear();
    }

    /** Each command mostly waits for its server, so all of them are started together. */
    @TestFactory
    List<DynamicTest> aRecipeKeepsItsPromiseAndCausesNoWarning() {
        return Recipe.ALL.stream().map(UndisturbedRecipesTest::judge).toList();
    }

    private static DynamicTest judge(Recipe recipe) {
        Undisturbed run = UNDISTURBED.get(recipe);
        run.application()
                .awaitTrue("SELECT count(*) >= 3 AND max(began) - min(began) > " + WATCHED_SECONDS + " FROM runs");
        RunningCommand findings = ask(run.server(), "diagnose");
        RunningCommand patterns = ask(run.server(), "keys", "--patterns");
        return DynamicTest.dynamicTest(recipe.toString(), () -> {
            run.application().assertPromiseIsKept();
            assertThat(json(findings))
                    .as("%s", recipe)
                    .allMatch(finding -> finding.required("severity").asString().equals("notice"));
            assertThat(json(patterns))
                    .map(pattern -> pattern.required("use").asString())
                    .as("%s", recipe)
                    .containsExactly(recipe.use());
        });
    }

    /** The Python client has two connections here, because it has only one address. */
    @ParameterizedTest
    @ValueSource(strings = {"leader-java", "leader-python"})
    void anUndisturbedLeaderStaysTheLeader(String name) throws Exception {
        Application application = UNDISTURBED.get(Recipe.named(name)).application();
        application.awaitTrue("SELECT count(DISTINCT subject) > 5 FROM runs");

        assertThat(application.number("SELECT count(DISTINCT worker) FROM runs"))
                .isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"at-most-n-java", "at-most-n-python"})
    void allSlotsAreUsed(String name) {
        UNDISTURBED
                .get(Recipe.named(name))
                .application()
                .awaitTrue(
                        "SELECT true FROM runs a WHERE 3 = (SELECT count(*) FROM runs b WHERE a.began BETWEEN b.began AND b.ended)");
    }
}
