package io.ticketing.benchmarks.server;

import io.ticketing.benchmarks.RustClient;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Runs the load with a published Rust crate, in a separate process.
 *
 * @param workload the subcommand of the program in {@code resources/demo/rust}
 */
record CrateLoad(String workload) implements LockLoad {
    private static final int TIMEOUT_SECONDS = 120;

    record Result(double opsPerSecond) implements LockLoad.Result {
        @Override
        public String toString() {
            return String.format("%,.0f ops/s", opsPerSecond);
        }
    }

    @Override
    public Result run(HostPort server, int keyCount, boolean exclusive) throws IOException, InterruptedException {
        Process process = RustClient.with(
                        workload, server.toString(), String.valueOf(keyCount), exclusive ? "exclusive" : "open")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("The Rust client did not finish within " + TIMEOUT_SECONDS + " seconds.");
            }
            String output = process.inputReader().readAllAsString();
            if (process.exitValue() != 0) {
                throw new IOException("The Rust client exited with code " + process.exitValue() + ". " + output);
            }
            return new Result(Double.parseDouble(output.strip()));
        } finally {
            process.destroyForcibly();
        }
    }
}
