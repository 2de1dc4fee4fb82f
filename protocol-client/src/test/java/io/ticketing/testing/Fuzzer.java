package io.ticketing.testing;

import com.code_intelligence.jazzer.Jazzer;
import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.sanitizers.Constants;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs Jazzer on one target in a separate JVM, because Jazzer takes over its process. The JVM's small heap exposes any
 * parser that trusts a length field. With {@code -Dticketing.fuzz.minutes} the run is random, and continues from the
 * corpus of earlier runs.
 */
final class Fuzzer {
    /** The time after which parsing one input counts as a hang. */
    static final Duration HANG_TIMEOUT = Duration.ofSeconds(Integer.getInteger("ticketing.await.seconds", 60));

    private static final @Nullable String MINUTES = System.getProperty("ticketing.fuzz.minutes");

    private Fuzzer() {}

    static Path keptFindings(FuzzTarget target) {
        return Path.of("src/test/resources/fuzz", target.getClass().getSimpleName());
    }

    static void run(FuzzTarget target) throws Exception {
        String name = target.getClass().getSimpleName();
        Path folder = Path.of("target/fuzz", name);
        Path examples = emptied(folder.resolve("examples"));
        for (byte[] example : target.examples()) {
            Files.write(examples.resolve(Integer.toHexString(Arrays.hashCode(example))), example);
        }
        List<String> command = jazzer(target, folder);
        command.addAll(extent(target, folder));
        command.add(examples.toString());
        Path log = folder.resolve("log").toAbsolutePath();
        Process fuzzing = new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(log.toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(fuzzing::destroyForcibly));
        int exitCode = fuzzing.waitFor();

        List<String> said = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
        Optional<String> summary =
                said.stream().filter(line -> line.matches("#\\d+\\s+DONE .*")).findFirst();
        List<String> findings = said.stream()
                .dropWhile(line -> !line.startsWith("=="))
                .limit(40)
                .toList();
        if (exitCode != 0 || summary.isEmpty() || !findings.isEmpty()) {
            throw new AssertionError(
                    "The fuzzer failed; see %s. Keep the inputs beside it in %s, and mend the reader.%n%s"
                            .formatted(log, keptFindings(target), String.join("\n", findings)));
        }
        System.out.println(name + ": " + summary.get());
    }

    private static List<String> jazzer(FuzzTarget target, Path folder) throws IOException {
        ChildJvm jvm = ChildJvm.of(Jazzer.class)
                .withOptions(
                        "-Xmx96m",
                        "-XX:+UseSerialGC",
                        // A normal test run, which uses a fixed seed, is too short to benefit from the optimizing
                        // compiler.
                        "-XX:TieredStopAtLevel=" + (MINUTES == null ? 1 : 4),
                        "-XX:+EnableDynamicAgentLoading",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-Djdk.attach.allowAttachSelf=true",
                        // An empty hosts file keeps the host names that the fuzzer generates from reaching a name
                        // server.
                        "-Djdk.net.hosts.file=" + Files.writeString(folder.resolve("hosts"), ""),
                        "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                        // Jazzer begins by reading every class that it can see, which would take longer than the
                        // fuzzing in a
                        // normal test run.
                        "--limit-modules=java.instrument,java.logging,java.xml,jdk.attach,jdk.management,jdk.unsupported",
                        "-Dticketing.fuzz.class.path=" + System.getProperty("java.class.path"))
                .withClassPath(Stream.of(Jazzer.class, FuzzedDataProvider.class, FuzzerEntry.class)
                        .map(Fuzzer::locationOf)
                        .toList());
        return jvm.command(
                "--target_class=" + FuzzerEntry.class.getName(),
                "--target_args=" + target.getClass().getName() + " " + emptied(folder.resolve("scratch")),
                "--instrumentation_includes=io.ticketing.**",
                "--custom_hook_includes=io.ticketing.**",
                "--instrumentation_excludes=io.ticketing.observer.proto.**",
                "--custom_hook_excludes=io.ticketing.observer.proto.**",
                // These hooks look for SQL, LDAP and similar injections, and slow the start.
                "--disabled_hooks=" + String.join(File.pathSeparator, Constants.SANITIZER_HOOK_NAMES),
                "--mutator_framework=false",
                "--keep_going=10",
                "--reproducer_path=" + folder.resolve("scratch"),
                "-artifact_prefix=" + folder + File.separator,
                "-max_len=8192",
                "-timeout=" + HANG_TIMEOUT.toSeconds(),
                "-reload=0");
    }

    /** Returns the arguments that set the length of the run and the directory for its corpus. */
    private static List<String> extent(FuzzTarget target, Path folder) throws IOException {
        if (MINUTES == null) {
            return List.of(
                    "-seed=" + Long.getLong("ticketing.seed", 1),
                    "-runs=" + target.seededInputs(),
                    emptied(folder.resolve("corpus")).toString());
        }
        return List.of(
                "-max_total_time=" + Math.max(1, Math.round(60 * Double.parseDouble(MINUTES))),
                Files.createDirectories(Path.of(".fuzz-corpus").resolve(folder.getFileName()))
                        .toString());
    }

    private static Path emptied(Path folder) throws IOException {
        for (Path file : filesIn(folder)) {
            Files.delete(file);
        }
        return Files.createDirectories(folder);
    }

    static List<Path> filesIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.exists(folder) ? Files.list(folder) : Stream.empty()) {
            return files.sorted().toList();
        }
    }

    private static Path locationOf(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }
}
