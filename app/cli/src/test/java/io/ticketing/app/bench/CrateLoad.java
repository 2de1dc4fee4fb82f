package io.ticketing.app.bench;

import io.ticketing.app.interop.Run;
import io.ticketing.app.interop.RustClient;
import io.ticketing.protocol.HostPort;

/**
 * Runs the load with a published Rust crate, in a separate process.
 *
 * @param workload the subcommand of the program in {@code resources/demo/rust}
 */
record CrateLoad(String workload) implements LockLoad {
    private static final int LIMIT_SECONDS = 120;

    static void build() throws Exception {
        Run built = RustClient.tryBuild();
        if (built.exitCode() != 0) {
            throw new IllegalStateException(
                    "The crate's load needs cargo and the crate ticketing 0.4.0: " + built.output());
        }
    }

    record Result(double opsPerSecond) implements LockLoad.Result {
        @Override
        public String toString() {
            return String.format("%,.0f ops/s", opsPerSecond);
        }
    }

    @Override
    public Result run(HostPort server, int keyCount, boolean exclusive) throws Exception {
        Run run = Run.of(
                LIMIT_SECONDS,
                RustClient.PROGRAM,
                workload,
                server.toString(),
                String.valueOf(keyCount),
                exclusive ? "exclusive" : "open");
        if (run.exitCode() != 0) {
            throw new IllegalStateException("The crate's load failed: " + run.output());
        }
        return new Result(Double.parseDouble(run.output().strip()));
    }
}
