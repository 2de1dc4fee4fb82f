package io.ticketing.app.teaching;

import io.ticketing.app.scenario.SentRequest;
import io.ticketing.app.scenario.Step;

/** How a program takes a lock: with the published clients 0.3 for Python and Rust, and with {@code io.ticketing.lock.Locks}. */
public enum ClientLanguage {
    PYTHON,
    RUST,
    JAVA;

    /** The statement that sends this request for one key. */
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

    /** A call of the program's own function that writes. */
    public String write(Step.Write step) {
        return "write(" + quoted(step.resource()) + (step.fencing() ? ", " + token() : "") + pick(")", ")?;", ");");
    }

    /** What holds after a grant of this unsigned token. */
    public String granted(long token) {
        return token() + " == " + Long.toUnsignedString(token);
    }

    /** What an acquire fails with when its wait ends. */
    public String timedOut() {
        return pick("TicketError: timeout", "TicketError::Timeout", "LockException: TIMED_OUT");
    }

    /** What an acquire fails with at a full queue; empty where the client asks again by itself. */
    public String busy() {
        return pick("", "", "LockException: BUSY");
    }

    /** What a release returns or throws; empty for nothing. */
    public String released(boolean wasCurrent) {
        return wasCurrent ? pick("True", "true", "") : pick("False", "false", "LockException: LOST");
    }

    /** This line as a comment. */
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
