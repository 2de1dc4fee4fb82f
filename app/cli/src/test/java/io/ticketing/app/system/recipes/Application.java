package io.ticketing.app.system.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.cli.testing.RunningCommand;
import io.ticketing.app.cli.testing.Shell;
import io.ticketing.app.system.interop.PythonClient;
import io.ticketing.app.system.recipes.Edition.Time;
import io.ticketing.server.TicketingServer;
import io.ticketing.testing.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** A folder with one recipe, its own database, and the programs {@code worker NUMBER} and {@code check}. */
final class Application implements AutoCloseable {
    static final String PYTHON = "'" + PythonClient.PYTHON + "'";

    final Path folder;
    final Shell shell;

    private final Recipe recipe;
    private final Edition edition;
    private final String database;
    private final Connection db;
    private final List<Process> processes = new ArrayList<>();

    Application(Recipe recipe, Edition edition, Path parent, TestPostgres postgres) throws IOException, SQLException {
        this.recipe = recipe;
        this.edition = edition;
        this.folder = Files.createTempDirectory(parent, recipe.toString());
        this.shell = new Shell(folder);
        this.database = postgres.newDatabase();
        this.db = DriverManager.getConnection(database);
        Files.writeString(folder.resolve("database"), database);
        execute(Files.readString(Edition.SCRIPTS.resolve("records.sql"))
                + String.join("", Recipe.blocks(recipe.text(), "sql")));
        writePrograms();
    }

    private void writePrograms() throws IOException {
        String code = edition.code(recipe);
        Files.createFile(folder.resolve("log"));
        for (String script : List.of("worker.py", "check.py", "delayed.py", "probe.py")) {
            Files.copy(Edition.SCRIPTS.resolve(script), folder.resolve(script));
        }
        if (recipe.heading().equals("Cron")) {
            assertThat(code)
                    .contains("127.0.0.1:5225")
                    .as("cron reads % as a line break")
                    .doesNotContain("%");
            shell.program("cron-line", code.split(" ", 6)[5].replace("127.0.0.1:5225", "$TICKETING_SERVERS"));
            shell.program("report", "exec " + PYTHON + " worker.py report $WORKER 0");
        } else if (!recipe.isJava()) {
            Files.writeString(folder.resolve("recipe.py"), code);
        }
        int keep = Time.KEEP.secondsIn(code);
        int period = keep + keep / 2 + 2;
        // A drill can break ShedLock's exchange of the lock, which frees the key early, as the page says.
        int promisedKeep = edition.isShortened() && recipe.heading().equals("ShedLock") ? 0 : keep;
        String worker = recipe.isJava() ? edition.java("Worker") : PYTHON + " worker.py";
        shell.program("worker", "exec %s %s $1 %s".formatted(worker, recipe, period));
        shell.program(
                "check",
                "exec %s check.py %s %s %s".formatted(PYTHON, recipe.page(), Time.LEASE.secondsIn(code), promisedKeep));
    }

    /** Starts the workers one after another, so that their starts do not starve those that already hold a lease. */
    void startWorkers(String servers) throws IOException {
        for (int worker = 0; worker < recipe.workers(); worker++) {
            start("TICKETING_SERVERS=" + servers + " worker " + worker);
            awaitTrue("SELECT count(*) > " + worker + " FROM workers");
        }
    }

    /** Starts a command, which may begin with variables. */
    Process start(String command) throws IOException {
        processes.add(shell.start("exec env " + command + " >>log 2>&1"));
        return processes.getLast();
    }

    /** Returns what {@code probe.py} or {@code Probe.java} reports of one of its trials. */
    String probe(String trial, TicketingServer server) throws Exception {
        return recipe.isJava()
                ? edition.probe(recipe.page(), trial, database, server)
                : shell.run(
                        "%s probe.py %s %s %s".formatted(PYTHON, recipe.page(), trial, RecipesTest.addressOf(server)));
    }

    String log() throws IOException {
        return Files.readString(folder.resolve("log"));
    }

    /** Stalls the run with this number, counted from 1, between its read and its write until the file is deleted. */
    Path stall(int run) throws IOException {
        return Files.createFile(folder.resolve("stall-" + run));
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = db.createStatement()) {
            statement.executeUpdate(sql);
        }
    }

    long number(String query) throws SQLException {
        try (Statement statement = db.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() ? row.getLong(1) : 0;
        }
    }

    boolean isTrue(String query) throws SQLException {
        try (Statement statement = db.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            return row.next() && row.getBoolean(1);
        }
    }

    void awaitTrue(String query) {
        await().atMost(RunningCommand.TIMEOUT)
                .failFast(
                        () -> assertThat(processes).as("%s: %s", recipe, log()).allMatch(Process::isAlive))
                .untilAsserted(() -> assertThat(isTrue(query))
                        .as("%s: %s%n%s", recipe, query, log())
                        .isTrue());
    }

    void assertPromiseIsKept() throws IOException, InterruptedException {
        assertThat(shell.run("check")).as("%s", recipe).isEqualTo("The promise was kept.\n");
    }

    @Override
    public void close() throws SQLException {
        processes.forEach(Shell::kill);
        processes.forEach(process -> process.onExit().join());
        db.close();
    }
}
