package io.ticketing.app.system.interop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs the published PyPI client 0.3.0 in its own virtual environment. */
public final class PythonClient {
    private static final Path SCRIPTS = Path.of("../..", "resources", "demo", "python");
    private static final Path VENV = Path.of("target", "python-client").toAbsolutePath();

    public static final String PYTHON = VENV.resolve("bin").resolve("python").toString();
    static final String ONCE = SCRIPTS.resolve("once.py").toString();
    static final String CONTEND = SCRIPTS.resolve("contend.py").toString();

    private PythonClient() {}

    /** Installs the client if necessary. If that fails, the test is skipped. */
    public static synchronized void install() throws InterruptedException, IOException {
        if (Files.exists(VENV.resolve("installed"))) {
            return;
        }
        Run.needs(Run.of(60, "python3", "-m", "venv", VENV.toString()), "python3 with venv");
        pipInstall("ticketing==0.3.0", "-r", SCRIPTS.resolve("requirements.txt").toString());
        Files.createFile(VENV.resolve("installed"));
    }

    /** Does the same for the client and a further package, given as {@code NAME==VERSION}. */
    public static synchronized void installWith(String requirement) throws InterruptedException, IOException {
        install();
        Path marker = VENV.resolve("installed-" + requirement);
        if (!Files.exists(marker)) {
            pipInstall(requirement, requirement);
            Files.createFile(marker);
        }
    }

    private static void pipInstall(String name, String... arguments) throws InterruptedException, IOException {
        Stream<String> command = Stream.concat(Stream.of(PYTHON, "-m", "pip", "-q", "install"), Stream.of(arguments));
        Run.needs(Run.of(180, command.toArray(String[]::new)), "the PyPI package " + name);
    }
}
