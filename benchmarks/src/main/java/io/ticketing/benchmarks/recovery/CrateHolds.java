package io.ticketing.benchmarks.recovery;

import io.ticketing.benchmarks.RustClient;
import java.io.BufferedReader;
import java.io.IOException;

/** Runs the load with the published Rust crate 0.3.0, in a process that prints what happens. */
record CrateHolds(Process process) implements HoldingLoad {
    static CrateHolds start(Workspace workspace, String addresses, Ledger ledger) throws IOException {
        Process process = workspace.start(RustClient.with(
                        "holds-0.3",
                        addresses,
                        String.valueOf(WORKERS),
                        String.valueOf(KEYS),
                        String.valueOf(HOLD.toMillis()),
                        String.valueOf(WAIT.toMillis()),
                        String.valueOf(LEASE.toMillis()))
                .redirectError(ProcessBuilder.Redirect.INHERIT));
        Thread.ofPlatform().daemon().name("crate-output").start(() -> read(process, ledger));
        return new CrateHolds(process);
    }

    private static void read(Process process, Ledger ledger) {
        try (BufferedReader lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                enter(line, ledger);
            }
            ledger.failed("the client has exited");
        } catch (IOException closed) {
            ledger.failed(closed.toString());
        }
    }

    private static void enter(String line, Ledger ledger) {
        String[] words = line.split(" ", -1);
        switch (words[0]) {
            case "granted" -> ledger.granted(Integer.parseInt(words[1]), Long.parseUnsignedLong(words[2]));
            case "releasing" -> ledger.releasing(Integer.parseInt(words[1]));
            case "released" -> ledger.released();
            case "timed-out" -> ledger.timedOut();
            default -> ledger.failed(line);
        }
    }

    @Override
    public void close() {
        Workspace.kill(process);
    }
}
