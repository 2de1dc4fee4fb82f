package io.ticketing.benchmarks.console;

import io.ticketing.benchmarks.ChildJvm;
import io.ticketing.benchmarks.ProcessMemory;
import java.io.IOException;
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
        return ProcessMemory.of(process.pid(), "VmRSS");
    }

    @Override
    public void close() throws IOException {
        process.getOutputStream().close();
    }
}
