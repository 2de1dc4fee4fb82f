package io.ticketing.app.learn.lessons.code;

import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.simulation.SentRequest;

/**
 * Generates example code for the published 0.3 clients for Python and Rust, and for {@code io.ticketing.lock.Locks} in
 * Java.
 */
public enum ClientLanguage {
    PYTHON,
    RUST,
    JAVA;

    /** Returns the statement that sends this request for one key. */
    public String call(SentRequest request) {
        return switch (request) {
            case SentRequest.Acquire acquire ->
                acquire(quoted(acquire.keys().first().text()), acquire.waitSeconds(), acquire.leaseSeconds());
            case SentRequest.Release _ -> pick("ticket.release_sync()", "ticket.release().await?;", "lock.close();");
        };
    }

    private String acquire(String key, int waitSeconds, int leaseSeconds) {
        return pick(
                        "ticket = broker.acquire_sync(\n  %s, wait=%s, lease=%s)",
                        "let ticket = broker.acquire(%s,\n  Duration::from_secs(%s),\n  Duration::from_secs(%s)).await?;",
                        "var lock = locks.acquire(%s,\n  ofSeconds(%s), ofSeconds(%s));")
                .formatted(key, waitSeconds, leaseSeconds);
    }

    /** Returns a call to an application function that writes to the resource. */
    public String write(Step.Write step) {
        long add = step.add().orElse(0);
        String value = step.add().isEmpty() ? "" : ", value " + (add < 0 ? "- " : "+ ") + Math.abs(add);
        return "write" + arguments(step, value);
    }

    /** Returns a call to an application function that reads the resource. */
    public String read(Step.Read step) {
        return pick("", "let ", "var ") + "value = read" + arguments(step, "");
    }

    /** Returns example code for an expression that is true after a read of this value. */
    public String valueIs(long value) {
        return "value == " + value;
    }

    private String arguments(Step.ResourceRequest step, String value) {
        return "(" + quoted(step.resource()) + value + (step.fencing() ? ", " + token() : "") + pick(")", ")?;", ");");
    }

    /** Returns example code for an expression that is true after a grant with this unsigned fencing token. */
    public String granted(long token) {
        return token() + " == " + Long.toUnsignedString(token);
    }

    /** Returns the error that this language's client reports for an acquire that times out. */
    public String timedOut() {
        return pick("TicketError: timeout", "TicketError::Timeout", "LockException: TIMED_OUT");
    }

    /**
     * Returns the error that this language's client reports for an acquire at a full queue, or an empty string if the
     * client retries on its own.
     */
    public String busy() {
        return pick("", "", "LockException: BUSY");
    }

    /** Returns what a release returns or throws in this language's client, or an empty string for nothing. */
    public String released(boolean wasCurrent) {
        return wasCurrent ? pick("True", "true", "") : pick("False", "false", "LockException: LOST");
    }

    /** Formats the line as a comment. */
    public String comment(String line) {
        return pick("# ", "// ", "// ") + line;
    }

    private String token() {
        return pick("ticket.token", "ticket.token()", "lock.fencingToken()");
    }

    private String pick(String python, String rust, String java) {
        return switch (this) {
            case PYTHON -> python;
            case RUST -> rust;
            case JAVA -> java;
        };
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
