package io.ticketing.benchmarks.console;

import io.ticketing.benchmarks.ChildJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Starts a {@link MeasuredWindow}, controls it, and reads from the operating system what its process uses. */
final class WindowProcess implements AutoCloseable {
    private final Process process;

    private WindowProcess(Process process) {
        this.process = process;
    }

    /** Starts the process with software rendering, and returns when its window is open. */
    static WindowProcess start(List<String> jvmOptions, String... arguments) throws IOException {
        List<String> options = new ArrayList<>(jvmOptions);
        options.add("-Dprism.order=sw");
        WindowProcess started = new WindowProcess(ChildJvm.of(options, MeasuredWindow.class, arguments)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start());
        started.awaitDone();
        return started;
    }

    /** Sends a command of {@link MeasuredWindow}, and returns when it has been carried out. */
    void send(String command) throws IOException {
        process.outputWriter().write(command + "\n");
        process.outputWriter().flush();
        awaitDone();
    }

    private void awaitDone() throws IOException {
        if (process.inputReader().lines().noneMatch(MeasuredWindow.DONE::equals)) {
            throw new IOException("A measured window has closed or did not open. Check DISPLAY, or install xvfb.");
        }
    }

    /** Returns the processor time that all threads of the process have used, including those of the JVM itself. */
    Duration processorTime() throws IOException {
        return process.info()
                .totalCpuDuration()
                .orElseThrow(() -> new IOException("The processor time of a measured window is unknown."));
    }

    String residentMemory() throws IOException {
        return memory(process.pid(), "VmRSS");
    }

    /** Formats a memory field of a process's status, such as {@code VmRSS}. Only Linux reports these. */
    static String memory(long pid, String field) throws IOException {
        Path status = Path.of("/proc", Long.toString(pid), "status");
        return (Files.exists(status) ? Files.readAllLines(status) : List.<String>of())
                .stream()
                        .filter(line -> line.startsWith(field))
                        .map(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1_024 + " MiB")
                        .findFirst()
                        .orElse("unknown");
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
    }
}
