package io.ticketing.app.system.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.learn.classroom.ClassState;
import io.ticketing.app.learn.classroom.ClassroomServer;
import io.ticketing.app.learn.classroom.FakeBrowser;
import io.ticketing.app.learn.lessons.code.ClientLanguage;
import io.ticketing.app.learn.simulation.SentRequest;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.testing.ChildJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs, unchanged, the code that the Learn view gives learners to paste and to read. */
@Tag("clients")
class ClassInteropTest {
    private static final int LEARNERS = 30;
    private static final KeySet KEYS = KeySet.of(Key.of("a\"b\\c"));
    private static final SentRequest ACQUIRE = new SentRequest.Acquire("ada", 1, KEYS, 1, 0, 600);
    private static final SentRequest BRIEFLY = new SentRequest.Acquire("ada", 1, KEYS, 1, 0, 1);
    private static final SentRequest WAITING = new SentRequest.Acquire("ada", 1, KEYS, 1, 60, 600);
    private static final SentRequest RELEASE = new SentRequest.Release("ada", 1, KEYS, 1);

    private final List<Process> processes = new ArrayList<>();
    private ClassroomServer server;

    @BeforeEach
    void start() throws IOException {
        server = ClassroomServer.start(HostPort.DEFAULT.withPort(0), System::nanoTime);
    }

    @AfterEach
    void stop() {
        processes.forEach(Process::destroyForcibly);
        server.close();
    }

    @Test
    void thirtyLearnersJoinWithTheLineAndTakeTurns() throws Exception {
        PythonClient.install();
        Map<String, Process> learners = join();
        await().untilAsserted(() -> assertThat(inLine()).containsExactlyInAnyOrderElementsOf(learners.keySet()));
        List<String> order = inLine();

        for (String name : order) {
            await().until(() -> inLine().indexOf(name) == 0);
            long token = state().holder().orElseThrow().fencingToken();
            Process learner = Objects.requireNonNull(learners.get(name));
            type(learner, "");
            assertThat(learner.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(learner.getInputStream())
                    .asString(StandardCharsets.UTF_8)
                    .contains("token=" + token + ")True");
        }
        await().until(() -> state().idle().size() == LEARNERS);
    }

    /** Returns the line that earlier releases showed, and that teachers may have on their slides. */
    private String oneLiner() {
        return String.join(
                "; ",
                "from saro_ticketing import TicketBroker",
                "b = TicketBroker.connect('" + server.address() + "')",
                "n = '_'.join(input('Name: ').split())[:20]",
                "b.acquire_sync('name:' + n, 10, 1).close()",
                "t = b.acquire_sync('printer', 3600, 60)",
                "_ = input(t)",
                "print(t.release_sync())");
    }

    @ParameterizedTest
    @CsvSource({"en, Released.", "de, Freigegeben."})
    void theProgramOnThePageRunsUnderTheLearnersNameAndUsesUpNoToken(String language, String released)
            throws Exception {
        PythonClient.install();
        new FakeBrowser(server.page(), language).join("Ada");
        String program = new FakeBrowser(server.page(), language)
                .join("Ada")
                .body()
                .replaceAll("(?s).*<pre id=.program.>|</pre>.*", "")
                .replace("&quot;", "\"");
        Process learner = new ProcessBuilder(PythonClient.PYTHON, "-X", "utf8", "-c", program).start();
        processes.add(learner);

        for (long token : List.of(1L, 2L, 3L)) {
            type(learner, "");
            await().until(() -> inLine().equals(List.of("Ada (2)")));
            assertThat(state().holder().orElseThrow().fencingToken()).isEqualTo(token);
            type(learner, "");
            assertThat(learner.inputReader(StandardCharsets.UTF_8).readLine())
                    .contains(" " + token + ".")
                    .endsWith(released);
            await().until(() -> inLine().isEmpty());
        }
    }

    /** Lets all learners join. Every process has started before the first lease begins. */
    private Map<String, Process> join() throws IOException {
        Map<String, Process> learners = new LinkedHashMap<>();
        for (int i = 1; i <= LEARNERS; i++) {
            Process learner = new ProcessBuilder(PythonClient.PYTHON, "-X", "utf8", "-c", oneLiner())
                    .redirectErrorStream(true)
                    .start();
            processes.add(learner);
            learners.put("Zoë " + i, learner);
            assertThat(learner.getInputStream().readNBytes(6))
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo("Name: ");
        }
        for (Map.Entry<String, Process> learner : learners.entrySet()) {
            type(learner.getValue(), learner.getKey());
        }
        return learners;
    }

    private static void type(Process learner, String line) throws IOException {
        learner.outputWriter(StandardCharsets.UTF_8).append(line).append('\n').flush();
    }

    private ClassState state() {
        return server.roster().state(System.nanoTime());
    }

    private List<String> inLine() {
        ClassState state = state();
        return Stream.concat(state.holder().map(ClassState.Holder::name).stream(), state.waiters().stream())
                .toList();
    }

    @Test
    void thePythonLinesBehaveAsTheirCommentsDescribe() throws Exception {
        PythonClient.install();
        ClientLanguage python = ClientLanguage.PYTHON;
        String program = String.join(
                "\n",
                "from saro_ticketing import *",
                "broker = TicketBroker.connect('" + server.address() + "')",
                python.call(BRIEFLY),
                "old = ticket",
                python.call(WAITING),
                "assert " + python.granted(2),
                "try: " + python.call(ACQUIRE),
                "except TicketError as e: print('TicketError:', e.kind)",
                "for ticket in (old, ticket): print(" + python.call(RELEASE) + ")");

        assertThat(Run.of(90, PythonClient.PYTHON, "-c", program).output().lines())
                .containsExactly(python.timedOut(), python.released(false), python.released(true));
    }

    @Test
    void theJavaLinesBehaveAsTheirCommentsDescribe(@TempDir Path folder) throws Exception {
        ClientLanguage java = ClientLanguage.JAVA;
        String caught = " } catch (LockException e) { IO.println(\"LockException: \" + e.reason()); }";
        Path program = Files.writeString(
                folder.resolve("Lesson.java"),
                String.join(
                        "\n",
                        "import io.ticketing.lock.*;",
                        "import static java.time.Duration.ofSeconds;",
                        "Locks locks = Locks.connect(\"" + server.address() + "\");",
                        "void next() throws Exception { " + java.call(WAITING),
                        "IO.println(" + java.granted(2) + "); }",
                        "void main() throws Exception {",
                        "try { " + java.call(BRIEFLY) + " next(); " + java.call(RELEASE) + caught,
                        "try { " + java.call(ACQUIRE) + caught,
                        "locks.close(); }"));

        Run run = Run.of(90, ChildJvm.of(program.toString()).command().toArray(String[]::new));
        assertThat(run.output().lines()).containsSubsequence("true", java.released(false), java.timedOut());
    }

    @Test
    void theRustLinesAreThoseOfTheProgramThatRunsAgainstTheServer() throws IOException {
        ClientLanguage rust = ClientLanguage.RUST;
        SentRequest acquire = new SentRequest.Acquire("ada", 1, KeySet.of(Key.of("once")), 1, 25, 30);
        assertThat(Files.readString(Path.of("../../resources/demo/rust/src/once.rs")))
                .containsIgnoringWhitespaces(rust.call(acquire), rust.granted(0), rust.call(RELEASE), rust.timedOut());
    }
}
