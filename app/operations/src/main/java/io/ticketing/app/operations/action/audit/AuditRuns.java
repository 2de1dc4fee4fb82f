package io.ticketing.app.operations.action.audit;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names the runs that write to the audit file, and tells which of them still go on. A run is a command or one window of
 * a console. Its name consists of its start and its process id. This class is thread-safe.
 */
final class AuditRuns {
    private static final Pattern REQUEST_ID = Pattern.compile("(([0-9a-z]{1,12})-([0-9]{1,18}))-[0-9]+");
    /** The system reports the start of a process only roughly. */
    private static final long START_ERROR_MILLIS = 5_000;

    private static final Set<String> OPEN_HERE = ConcurrentHashMap.newKeySet();

    private AuditRuns() {}

    static String begin() {
        String run = Long.toString(System.currentTimeMillis(), Character.MAX_RADIX) + "-"
                + ProcessHandle.current().pid();
        OPEN_HERE.add(run);
        return run;
    }

    static void end(String run) {
        OPEN_HERE.remove(run);
    }

    /** Returns whether the request with this id belongs to a run that still goes on, other than {@code ownRun}. */
    static boolean belongsToOtherOpenRun(String requestId, String ownRun) {
        Matcher id = REQUEST_ID.matcher(requestId);
        if (!id.matches() || id.group(1).equals(ownRun)) {
            return false;
        }
        long pid = Long.parseLong(id.group(3));
        if (pid == ProcessHandle.current().pid()) {
            return OPEN_HERE.contains(id.group(1));
        }
        // A process that started after the run has only inherited its id.
        long latestStartMillis = Long.parseLong(id.group(2), Character.MAX_RADIX) + START_ERROR_MILLIS;
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().startInstant())
                .filter(start -> start.toEpochMilli() <= latestStartMillis)
                .isPresent();
    }
}
