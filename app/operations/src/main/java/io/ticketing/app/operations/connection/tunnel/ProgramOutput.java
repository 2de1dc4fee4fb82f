package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.io.Reader;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Keeps the last lines that a program has printed. This class is thread-safe. */
final class ProgramOutput {
    private static final int MAX_LINES = 40;

    /** The links of single sign-on can be very long, and are useless if they are cut. */
    private static final int MAX_LINE_LENGTH = 4096;

    private static final int MAX_QUOTED_LENGTH = 300;
    private static final int QUOTED_LINES = 2;
    private static final Pattern UNPRINTABLE = Pattern.compile("\\e\\[[\\d;]*\\p{Alpha}|[\\p{C}&&[^\\n]]");

    private final Deque<String> lines = new ArrayDeque<>();
    private final StringBuilder line = new StringBuilder();
    private long lastReadNanos;
    private long count;
    private boolean hasEnded;

    /** Some lines, and the position after the last of them. */
    record Excerpt(List<String> lines, long end) {}

    /** Appends the last lines of the output, if there are any, to a problem. */
    static Problem quotedAfter(Problem problem, List<String> output) {
        List<String> last = output.subList(Math.max(0, output.size() - QUOTED_LINES), output.size()).stream()
                .map(text -> text.substring(0, Math.min(text.length(), MAX_QUOTED_LENGTH)))
                .toList();
        return last.isEmpty() ? problem : AppProblem.of("tunnel.output", problem, String.join(" ", last));
    }

    /** Removes colours and control characters, with which a remote host could take over a terminal. */
    static String printable(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("").strip();
    }

    /** Reads until the output ends. */
    void readFrom(Reader output) {
        try (output) {
            for (int next = output.read(); next >= 0; next = output.read()) {
                append((char) next);
            }
        } catch (IOException expected) {
            // The stream is closed when the program ends.
        }
        endLine();
        end();
    }

    private synchronized void append(char next) {
        lastReadNanos = System.nanoTime();
        if (next == '\n') {
            endLine();
        } else if (line.length() < MAX_LINE_LENGTH) {
            line.append(next);
        }
    }

    /** Treats an unfinished line as complete, because a program that waits for the user may not end its last line. */
    synchronized void endLineIfQuietFor(Duration time) {
        if (System.nanoTime() - lastReadNanos >= time.toNanos()) {
            endLine();
        }
    }

    private synchronized void endLine() {
        String text = printable(line.toString());
        line.setLength(0);
        if (text.isEmpty()) {
            return;
        }
        if (lines.size() == MAX_LINES) {
            lines.removeFirst();
        }
        lines.addLast(text);
        count++;
        notifyAll();
    }

    private synchronized void end() {
        hasEnded = true;
        notifyAll();
    }

    /** Returns the number of lines so far, as a position for {@link #await}. */
    synchronized long position() {
        return count;
    }

    synchronized List<String> lines() {
        return List.copyOf(lines);
    }

    synchronized Excerpt after(long position) {
        return new Excerpt(
                lines.stream()
                        .skip(Math.max(0, lines.size() - (count - position)))
                        .toList(),
                count);
    }

    /** Returns the lines after a position, as soon as they are sufficient, the output ends or the time is up. */
    synchronized List<String> await(long position, Predicate<List<String>> isSufficient, Duration timeout)
            throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            List<String> since = after(position).lines();
            long leftMillis = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
            if (hasEnded || leftMillis <= 0 || isSufficient.test(since)) {
                return since;
            }
            wait(leftMillis);
        }
    }
}
