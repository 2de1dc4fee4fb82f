package io.ticketing.benchmarks.replay;

import io.ticketing.app.boot.Main;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.replay.StoreSeeker;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/** Reads or diagnoses a recording, and prints the milliseconds of processor time that its JVM has used as the last line. */
final class TimedReplay {
    static final String READ = "read";
    static final String DIAGNOSE = "diagnose";

    private TimedReplay() {}

    /** The arguments are the task and the recording. */
    public static void main(String[] arguments) throws IOException {
        if (arguments[0].equals(READ)) {
            read(Path.of(arguments[1]));
        } else {
            int code = Main.run(DIAGNOSE, arguments[1]);
            if (code != ExitCode.OK.number() && code != ExitCode.ALARM.number()) {
                System.exit(code);
            }
        }
        System.out.println(
                ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis());
    }

    private static void read(Path file) throws IOException {
        try (Recording recording = Recording.open(file)) {
            AtomicLong now = new AtomicLong(recording.startNanos());
            Store store = Store.onCallingThread(now::get);
            Target target = StoreSeeker.targetOf(recording);
            store.dispatch(new Action.TargetChosen(target, false));
            recording.forEach(entry -> {
                now.set(entry.atNanos());
                store.dispatch(new Action.Observed(target, entry.node(), entry.signal()));
            });
        }
    }
}
