package io.ticketing.app.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.boot.Main;
import io.ticketing.testing.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/** Runs the command line in a separate process, so that a test can send signals to it. */
public final class TicketingProcess {
    /** {@code ./test} sets this after it has built the jars and their start-up cache. */
    private static final boolean IS_BUILT = "built".equals(System.getProperty("ticketing.program"));

    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private TicketingProcess() {}

    public static ProcessBuilder of(String... arguments) {
        return asLaunched().process(arguments);
    }

    /** Returns the program with the JVM options that its launchers pass. */
    public static ChildJvm asLaunched() {
        if (!IS_BUILT) {
            return fromClasses();
        }
        Path built = ROOT.resolve("app/target");
        return fromClasses()
                .withOptions("-XX:AOTCache=" + built.resolve("ticketing.aot"), "-Xlog:aot*=off,cds*=off")
                // The cache's method profiles are for the optimizing compiler, which ChildJvm turns off.
                .withOptions("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTReplayTraining")
                .withClassPath(List.of(built.resolve("*"), built.resolve("lib/*")));
    }

    /** Returns the program without a start-up cache, which would load all its classes at once. */
    public static ChildJvm fromClasses() {
        return ChildJvm.of(Main.class).withOptions("@" + ROOT.resolve(".mvn/ticketing.jvm"));
    }

    /**
     * Runs the program from jars, as it ships. Loading a class from a directory would need a free file handle.
     *
     * @param jars the directory in which the jars are created at the first call
     */
    public static ProcessBuilder fromJars(Path jars, List<String> arguments) {
        List<Path> entries = new ArrayList<>();
        for (Path entry : ChildJvm.testClassPath()) {
            entries.add(Files.isDirectory(entry) ? pack(entry, jars.resolve(entries.size() + ".jar")) : entry);
        }
        return ChildJvm.of(Main.class).withClassPath(entries).process(arguments.toArray(String[]::new));
    }

    private static Path pack(Path classes, Path jar) {
        if (Files.notExists(jar)) {
            ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
            assertThat(tool.run(System.out, System.err, "c0f", jar.toString(), "-C", classes.toString(), "."))
                    .isZero();
        }
        return jar;
    }
}
