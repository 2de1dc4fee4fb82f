package io.ticketing.app.drills.cluster;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.util.ArrayDeque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The end of the output of one node process. It is kept in memory, because a temporary cluster's log files are deleted
 * before the user can read them. This class is thread-safe.
 */
final class NodeOutput {
    private static final int KEPT_LINES = 12;
    private static final int KEPT_MESSAGES = 3;

    /** The prefix of the line in which a server gives its reason for stopping. */
    private static final String STOPPED = "stopped: ";

    /** A server prints only English. This is its reason after a full disk, which the console can inject as a fault. */
    private static final Pattern UNWRITABLE_LOG =
            Pattern.compile("The log cannot be written: (.*)\\. Check that the disk is healthy[^|]*");

    private final ArrayDeque<String> lines = new ArrayDeque<>();
    private final ArrayDeque<String> messages = new ArrayDeque<>();

    synchronized void add(String line) {
        keep(lines, line, KEPT_LINES);
        if (line.startsWith(STOPPED)) {
            messages.clear();
            messages.add(line.substring(STOPPED.length()));
        } else if (!line.isEmpty() && !Character.isWhitespace(line.charAt(0))) {
            keep(messages, line, KEPT_MESSAGES);
        }
    }

    private static void keep(ArrayDeque<String> kept, String line, int max) {
        if (kept.size() == max) {
            kept.remove();
        }
        kept.add(line);
    }

    synchronized List<String> lastLines() {
        return List.copyOf(lines);
    }

    /** Returns the node's reason for stopping, or else its last messages without the frames of stack traces. */
    synchronized Problem summary() {
        return messages.isEmpty() ? AppProblem.of("cluster.nooutput") : problemOf(String.join(" | ", messages));
    }

    private static Problem problemOf(String output) {
        Matcher unwritable = UNWRITABLE_LOG.matcher(output);
        return unwritable.matches()
                ? AppProblem.of("cluster.log.unwritable", unwritable.group(1))
                : Problem.verbatim(output);
    }
}
