package io.ticketing.app.system.recipes;

import static io.ticketing.app.cli.testing.RunningCommand.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.drills.cluster.LocalCluster;
import io.ticketing.app.drills.cluster.NodeEvents;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.testing.Servers;
import io.ticketing.app.system.manual.ExampleFixture;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.observer.ObserverToken;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.TicketingServer;
import io.ticketing.testing.TestPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the code in {@code docs/recipes}. Most tests mainly wait, and have a server and a database of their own. */
@Tag("clients")
class RecipesTest {
    @TempDir
    static Path folder;

    @AutoClose
    private static TestPostgres postgres;

    private static Edition printed;
    private static Edition shortened;

    @BeforeAll
    static void startPostgresAndCompileTheRecipes() throws Exception {
        postgres = TestPostgres.start();
        printed = Edition.printed(folder);
        shortened = Edition.shortened(folder);
    }

    private static Application application(String name, Edition edition) throws Exception {
        return new Application(Recipe.named(name), edition, folder, postgres);
    }

    @Test
    void noCodeOfTheRecipesIsLeftOut() throws Exception {
        List<String> blocks = new ArrayList<>();
        try (Stream<Path> pages = Files.list(Recipe.PAGES)) {
            for (Path page : pages.toList()) {
                blocks.addAll(Recipe.blocks(Files.readString(page), "(?!sql)\\w+"));
            }
        }
        // integrations/try runs the other four of the Spring project: its dependencies, settings, main class and test.
        assertThat(blocks).hasSize(Recipe.ALL.size() + 4);
    }

    @Test
    void theSqlOfTheConceptsRefusesAWriteOnceTheNextHolderHasRead() throws Exception {
        String concepts = Files.readString(Recipe.PAGES.resolveSibling("concepts.md"));
        List<String> steps = Recipe.blocks(concepts, "sql").getFirst().lines().toList();
        try (Connection db = DriverManager.getConnection(postgres.newDatabase());
                Statement sql = db.createStatement()) {
            sql.executeUpdate(Recipe.blocks(Recipe.named("update-a-row-java").text(), "sql")
                    .getFirst());
            for (String token : List.of("7", "8", "7")) {
                for (String step : steps.subList(0, steps.size() - 1)) {
                    sql.execute(step.replace(":token", token));
                }
            }
            String write = steps.getLast().replace(":balance", "1");

            assertThat(sql.executeUpdate(write.replace(":token", "7"))).isZero();
            assertThat(sql.executeUpdate(write.replace(":token", "8"))).isOne();
        }
    }

    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @CsvSource({
        "update-a-row-java, account:42, increments",
        "update-a-row-python, account:42, increments",
        "spring-java, account:42, increments",
        "long-work-java, task:7, results",
        "long-work-python, task:7, results"
    })
    void aWriteAfterTheLossOfTheLockCountsOnlyIfNobodyHasReadSince(String name, String key, String writes)
            throws Exception {
        try (TicketingServer server = Servers.start();
                Application application = application(name, printed)) {
            Path overtaken = application.stall(1);
            application.stall(2);
            Path merelyLate = application.stall(3);
            application.stall(4);
            application.startWorkers(addressOf(server));
            takeTheLockFrom(1, key, application, server);
            takeTheLockFrom(2, key, application, server);

            Files.delete(overtaken);
            takeTheLockFrom(3, key, application, server);
            assertThat(application.number("SELECT count(*) FROM " + writes)).isZero();

            Files.delete(merelyLate);
            application.awaitTrue("SELECT count(*) = 4 FROM runs");
            assertThat(application.number("SELECT count(*) FROM " + writes)).isOne();
            assertThat(application.number("SELECT subject FROM runs WHERE id = 4"))
                    .isOne();
        }
    }

    /** The server numbers its tokens from 1. If the release misses, the end of the lease has the same effect. */
    private static void takeTheLockFrom(int run, String key, Application application, TicketingServer server) {
        application.awaitTrue("SELECT count(*) >= " + run + " FROM runs");
        try (NettyTicketingClient client = Servers.client(server)) {
            client.release(new ReleaseRequest(KeySet.of(Key.of(key)), run)).join();
        }
    }

    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @ValueSource(strings = {"long-work-java", "long-work-python"})
    void longWorkIsFinishedAfterACrash(String name) throws Exception {
        try (TicketingServer server = Servers.start();
                Application application = application(name, shortened)) {
            String worker = "STEPS=3 TICKETING_SERVERS=" + addressOf(server) + " worker 0";
            application.stall(2);
            Process first = application.start(worker);
            application.awaitTrue("SELECT count(*) = 2 FROM runs");
            first.destroyForcibly();

            assertThat(application.start(worker).onExit().thenApply(Process::exitValue))
                    .succeedsWithin(TIMEOUT)
                    .isEqualTo(0);
            assertThat(application.number("SELECT count(*) FROM runs")).isEqualTo(4);
            assertThat(application.number("SELECT count(*) FROM results")).isEqualTo(3);
            application.assertPromiseIsKept();
        }
    }

    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @ValueSource(strings = {"long-work-java", "long-work-python"})
    void aStepWhoseResultCannotBeStoredIsNotCountedAsDone(String name) throws Exception {
        try (TicketingServer server = Servers.start();
                Application application = application(name, printed)) {
            application.execute("ALTER TABLE results ADD CONSTRAINT no_room CHECK (false)");

            application.start("TICKETING_SERVERS=" + addressOf(server) + " worker 0");

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(application.log()).contains("no_room"));
            assertThat(application.number("SELECT next_step FROM tasks")).isZero();
        }
    }

    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @ValueSource(strings = {"update-a-row-java", "update-a-row-python", "long-work-java", "long-work-python"})
    void aConnectionThatWouldNotCommitIsRefusedBeforeTheLockIsTaken(String name) throws Exception {
        try (TicketingServer server = Servers.start();
                Application application = application(name, printed)) {
            assertThat(application.probe("connections", server))
                    .startsWith("without auto-commit: refused\nwith uncommitted work: refused\n")
                    .endsWith("refused\nlocks taken: 0, stored: 0\n");
            assertThat(application.number("SELECT count(*) FROM workers"))
                    .as("the caller's own work, which it has rolled back")
                    .isZero();
        }
    }

    /** A task of one step takes three statements. Both calls finish it, but only one may store its result. */
    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @CsvSource({
        "update-a-row-java, 1 reported 1 stored; 2 reported 2 stored",
        "update-a-row-python, 1 reported 1 stored; 2 reported 2 stored",
        "long-work-java, 2 reported 1 stored; 2 reported 1 stored; 2 reported 1 stored",
        "long-work-python, 2 reported 1 stored; 2 reported 1 stored; 2 reported 1 stored"
    })
    void aHolderThatFreezesAfterAnyStatementDoesNotBlockItsSuccessor(String name, String outcomes) throws Exception {
        try (TicketingServer server = Servers.start();
                Application application = application(name, printed)) {
            assertThat(application.probe("freezes", server).lines()).containsExactly(outcomes.split("; ", -1));
        }
    }

    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @CsvSource(
            delimiter = '|',
            value = {
                "in-a-transaction | IllegalTransactionStateException | 0",
                "nested | outer: false, inner: true | 1",
                "caught-error | UncategorizedSQLException | 0",
                "frozen-after-the-read | holder: TransactionSystemException, successor: true | 1",
                "frozen-after-the-write | holder: TransactionSystemException, successor: true | 1"
            })
    void theSpringServiceStoresExactlyWhatItReports(String trial, String reported, int stored) throws Exception {
        try (TicketingServer server = Servers.start();
                Application application = application("spring-java", shortened)) {
            assertThat(application.probe(trial, server)).isEqualTo(reported);
            assertThat(application.number("SELECT balance FROM accounts")).isEqualTo(stored);
            assertThat(application.number("SELECT count(*) FROM entries")).isEqualTo(stored);
        }
    }

    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @CsvSource({
        "update-a-row-java, missing-row, There is no account 1",
        "update-a-row-python, missing-row, There is no account 1",
        "at-most-n-java, lost-slot, the work has run",
        "at-most-n-python, lost-slot, the work has run"
    })
    void theCallerLearnsWhatBecameOfTheWork(String name, String trial, String outcome) throws Exception {
        try (TicketingServer server = Servers.start();
                Application application = application(name, printed)) {
            assertThat(application.probe(trial, server)).isEqualTo(outcome + "\n");
        }
    }

    @ParameterizedTest
    @Execution(ExecutionMode.CONCURRENT)
    @CsvSource({
        "scheduled-job-python, job, 1, acquire work release",
        "scheduled-job-python, job, 60, acquire release",
        "leader-python, leader, 10, work acquire release",
        "leader-python, leader, 60, work release"
    })
    void aPythonRecipeGivesUpAfterALongDelay(String name, String kind, int seconds, String calls) throws Exception {
        try (Application application = application(name, printed)) {
            assertThat(application.shell.run("%s delayed.py %s %s".formatted(Application.PYTHON, kind, seconds)))
                    .isEqualTo(calls + "\n");
        }
    }

    @Test
    @Execution(ExecutionMode.CONCURRENT)
    void oneLeaderProgramTakesOverWhenTheOtherIsKilled() throws Exception {
        try (TicketingServer server = Servers.start();
                Application python = application("leader-python", shortened);
                Application java = application("leader-java", shortened)) {
            Process first = python.start(Application.PYTHON + " recipe.py " + addressOf(server));
            await().atMost(TIMEOUT).untilAsserted(() -> assertThat(python.log()).contains("leading with token"));
            List<JsonNode> keys = heldKeys(server);
            java.start(shortened.java("Leader") + " " + addressOf(server));

            first.destroyForcibly();

            await().atMost(TIMEOUT).untilAsserted(() -> assertThat(java.log()).contains("leading with token"));
            assertThat(heldKeys(server)).isEqualTo(keys);
        }
    }

    private static List<JsonNode> heldKeys(TicketingServer server) {
        return await().atMost(TIMEOUT)
                .until(
                        () -> json(ask(server, "keys")).stream()
                                .flatMap(line -> line.findValues("key").stream())
                                .toList(),
                        keys -> !keys.isEmpty());
    }

    @Test
    @Tag("long")
    void afterAFailoverDuringAHandoverOneLeaderKeepsTheKey() throws Exception {
        ClusterPlan plan = FreePorts.planOn(WireVersion.V0_3, Files.createDirectory(folder.resolve("cluster")));
        try (LocalCluster cluster = new LocalCluster(plan, new NodeEvents() {});
                Application java = application("leader-java", printed);
                Application python = application("leader-python", printed)) {
            List<Application> both = List.of(java, python);
            cluster.start();
            cluster.awaitCaughtUp(ObserverToken.NONE, TIMEOUT);
            for (Application application : both) {
                application.startWorkers(plan.addressList());
                application.awaitTrue("SELECT count(*) > 0 FROM runs");
            }

            failOverDuringAHandover(cluster, both);

            double failedOver = nowSeconds();
            for (Application application : both) {
                application.awaitTrue("SELECT count(*) > 0 FROM runs a JOIN runs b USING (worker)"
                        + " WHERE b.id = a.id + 1 AND a.subject < b.subject AND a.began > " + failedOver);
                application.assertPromiseIsKept();
            }
        }
    }

    /** While all nodes are paused, a leader works on until it is stuck in its next handover. */
    private static void failOverDuringAHandover(LocalCluster cluster, List<Application> applications) throws Exception {
        int leader = cluster.awaitCaughtUp(ObserverToken.NONE, TIMEOUT);
        int size = cluster.plan().size();
        for (int i = 0; i < size; i++) {
            cluster.node(i).pause();
        }
        for (Application application : applications) {
            await().atMost(TIMEOUT)
                    .until(() -> application.isTrue("SELECT max(began) + 1.5 < " + nowSeconds() + " FROM runs"));
        }
        cluster.node(leader).kill();
        for (int i = 1; i < size; i++) {
            cluster.node((leader + i) % size).resume();
        }
    }

    /** On Linux, the workers read the same clock. */
    private static double nowSeconds() {
        return System.nanoTime() / 1e9;
    }

    static String addressOf(TicketingServer server) {
        return ExampleFixture.targetOf(server).clientText();
    }

    static RunningCommand ask(TicketingServer server, String... command) {
        Target target = ExampleFixture.targetOf(server);
        Stream<String> options = Stream.of("--json", "-s", target.clientText(), "-o", target.observerText());
        return new RunningCommand(Stream.concat(Stream.of(command), options).toArray(String[]::new));
    }

    static List<JsonNode> json(RunningCommand run) {
        assertThat(run.assertExitCode(0).err()).doesNotContain("keeps no history");
        return JsonMapper.builder()
                .build()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(run.out())
                .readAll();
    }
}
