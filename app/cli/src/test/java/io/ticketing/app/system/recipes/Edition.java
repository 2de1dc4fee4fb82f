package io.ticketing.app.system.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.system.interop.PythonClient;
import io.ticketing.server.TicketingServer;
import io.ticketing.testing.ChildJvm;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/** All recipes, ready to run either as they are printed or with shorter times. */
final class Edition {
    static final Path SCRIPTS = Path.of("src/test/resources/recipes").toAbsolutePath();

    private static final Pattern CLASS = Pattern.compile("public class (\\w+)");

    private final Path classes;
    private final boolean isShortened;

    /** A time that a recipe sets, in any of its languages. */
    enum Time {
        WAIT("WAIT = ", 5),
        LEASE("LEASE = |--lease ", 3),
        KEEP("KEEP = |; sleep ", 1),
        STOP_BEFORE("--stop-before ", 1);

        private final Pattern setting;
        private final int shortSeconds;

        Time(String prefix, int shortSeconds) {
            this.setting = Pattern.compile("(?<prefix>(?:" + prefix + ")(?:Duration.ofSeconds\\()?)(\\d+)");
            this.shortSeconds = shortSeconds;
        }

        /** Returns 0 if the code does not set this time. */
        int secondsIn(String code) {
            return setting.matcher(code)
                    .results()
                    .mapToInt(found -> Integer.parseInt(found.group(2)))
                    .findFirst()
                    .orElse(0);
        }
    }

    private Edition(Path classes, boolean isShortened) throws IOException, InterruptedException {
        this.classes = Files.createDirectories(classes);
        this.isShortened = isShortened;
        PythonClient.installWith("psycopg[binary]==3.3.11");
        compile();
    }

    static Edition printed(Path folder) throws IOException, InterruptedException {
        return new Edition(folder.resolve("printed"), false);
    }

    /** Returns the recipes for tests that wait for leases to end. */
    static Edition shortened(Path folder) throws IOException, InterruptedException {
        return new Edition(folder.resolve("shortened"), true);
    }

    boolean isShortened() {
        return isShortened;
    }

    String code(Recipe recipe) throws IOException {
        String code = recipe.code();
        if (isShortened) {
            for (Time time : Time.values()) {
                code = time.setting.matcher(code).replaceAll("${prefix}" + time.shortSeconds);
            }
        }
        return code;
    }

    /** Returns the shell command that runs a class. */
    String java(String main) {
        return ChildJvm.of(main)
                .withClassesFrom(classes)
                .withOptions("-Xmx64m", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED")
                .shellCommand();
    }

    /** Runs {@code Probe} in this JVM, which saves the start of another. */
    String probe(String page, String trial, String database, TicketingServer server) throws Exception {
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            return (String) loader.loadClass("Probe")
                    .getMethod("run", String.class, String.class, String.class, TicketingServer.class)
                    .invoke(null, page, trial, database, server);
        }
    }

    private void compile() throws IOException {
        List<String> arguments = new ArrayList<>(List.of("--release", "17", "-proc:none", "-d", classes.toString()));
        for (String program : List.of("Worker.java", "Probe.java", "SpringShop.java", "SpringProbe.java")) {
            arguments.add(SCRIPTS.resolve(program).toString());
        }
        for (Recipe recipe : Recipe.ALL) {
            if (recipe.isJava()) {
                String code = code(recipe);
                String name =
                        CLASS.matcher(code).results().findFirst().orElseThrow().group(1);
                arguments.add(
                        Files.writeString(classes.resolve(name + ".java"), code).toString());
            }
        }
        StringWriter errors = new StringWriter();
        PrintWriter out = new PrintWriter(errors);
        int exitCode = ToolProvider.findFirst("javac").orElseThrow().run(out, out, arguments.toArray(String[]::new));
        assertThat(exitCode).as("%s", errors).isZero();
    }
}
