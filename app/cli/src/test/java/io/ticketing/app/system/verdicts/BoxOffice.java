package io.ticketing.app.system.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.testing.Shell;
import io.ticketing.app.drills.cluster.FreePorts;
import io.ticketing.app.system.interop.PythonClient;
import io.ticketing.protocol.WireVersion;
import io.ticketing.testing.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The three implementations of an application that sells numbered seats. They share one launcher and one check. */
enum BoxOffice {
    PYTHON(WireVersion.V0_3),
    JAVA(WireVersion.V0_4),
    SHELL(WireVersion.V0_3);

    private static final Path SCRIPTS = Path.of("src/test/resources/box-office").toAbsolutePath();

    private final WireVersion wire;

    BoxOffice(WireVersion wire) {
        this.wire = wire;
    }

    record Result(int exitCode, JsonNode report) {}

    /** Plays the built-in plan against sellers in this mode, and copies the drill's output to the test's log. */
    Result drill(String mode, Path folder) throws IOException, InterruptedException {
        Shell shell = new Shell(folder);
        shell.program("box-office", "exec sh %s %s %s".formatted(script("run.sh"), prepareSeller(shell), mode));
        shell.program("check-sales", "exec sh " + script("check.sh"));
        int port = FreePorts.planOn(wire, folder).client(0).port();
        System.out.println(shell.run(
                "ticketing drill --wire %s --port %s --check check-sales --json drill.json -- box-office; echo $? >code"
                        .formatted(wire.label(), port)));
        Path report = folder.resolve("drill.json");
        assertThat(report).isNotEmptyFile();
        return new Result(
                Integer.parseInt(Files.readString(folder.resolve("code")).strip()),
                JsonMapper.builder().build().readTree(report));
    }

    /** Makes sure that a seller has what it needs, and returns its command. */
    private String prepareSeller(Shell shell) throws IOException, InterruptedException {
        return switch (this) {
            case PYTHON -> {
                PythonClient.install();
                yield "'" + PythonClient.PYTHON + "' " + script("seller.py");
            }
            case JAVA -> ChildJvm.of(Seller.class).shellCommand();
            case SHELL -> {
                shell.needs("flock");
                yield "sh " + script("seller.sh");
            }
        };
    }

    private static String script(String name) {
        return "'" + SCRIPTS.resolve(name) + "'";
    }
}
