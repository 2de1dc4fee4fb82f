package io.ticketing.app.cli.base;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.Refusal;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.protocol.Key;

/** Prints the outcomes of acquires and releases as text or JSON, and maps them to exit codes. */
public final class OutcomePrinter {
    private final Printer out;
    private final Printer err;

    OutcomePrinter(Printer out, Printer err) {
        this.out = out;
        this.err = err;
    }

    public ExitCode report(Key key, long owner, AcquireOutcome outcome) {
        return switch (outcome) {
            case AcquireOutcome.Granted granted -> granted(key, owner, granted.fencingToken());
            case AcquireOutcome.TimedOut _ ->
                failed(
                        ExitCode.TIMED_OUT,
                        key,
                        "timed out",
                        key + " was not granted before the wait ended. Try again, or use a longer --wait.");
            case AcquireOutcome.Busy _ ->
                failed(
                        ExitCode.BUSY,
                        key,
                        "busy",
                        "The key's queue or the server has reached its limit. Try again later.");
            case AcquireOutcome.Moved moved -> failed(key, moved(moved.leader().toString()));
            case AcquireOutcome.Refused refused -> failed(key, refused(refused.refusal()));
            case AcquireOutcome.Unknown unknown ->
                failed(
                        ExitCode.UNKNOWN,
                        key,
                        "unknown",
                        "The lock may be held until its lease ends. " + unknown.what());
        };
    }

    private ExitCode granted(Key key, long owner, long token) {
        String text = Long.toUnsignedString(token);
        out.print(
                text,
                "outcome",
                "granted",
                "key",
                key.text(),
                "fencingToken",
                text,
                "owner",
                Long.toUnsignedString(owner));
        return ExitCode.OK;
    }

    public ExitCode report(Key key, ReleaseOutcome outcome) {
        if (outcome instanceof ReleaseOutcome.Released) {
            out.print("released " + key, "outcome", "released", "key", key.text());
            return ExitCode.OK;
        }
        return failed(key, ending(key.toString(), outcome));
    }

    /**
     * The result of a request, ready to print.
     *
     * @param outcome the value of the JSON field "outcome"
     * @param message the text for the user; empty after a success
     */
    public record PrintableOutcome(ExitCode code, String outcome, String message) {}

    /**
     * Maps the outcome of a release to an exit code and a message.
     *
     * @param key the text that refers to the key in the message
     */
    public static PrintableOutcome ending(String key, ReleaseOutcome outcome) {
        return switch (outcome) {
            case ReleaseOutcome.Released _ -> new PrintableOutcome(ExitCode.OK, "released", "");
            case ReleaseOutcome.NotCurrent _ ->
                new PrintableOutcome(
                        ExitCode.NOT_CURRENT,
                        "not current",
                        key + " is not held with this token; nothing was released.");
            case ReleaseOutcome.OtherKeySet _ ->
                new PrintableOutcome(
                        ExitCode.NOT_CURRENT,
                        "other key set",
                        "The token belongs to a set of keys, so nothing was released. Use force-release to release"
                                + " the whole set.");
            case ReleaseOutcome.Moved moved -> moved(moved.leader().toString());
            case ReleaseOutcome.Refused refused -> refused(refused.refusal());
            case ReleaseOutcome.Unknown unknown -> new PrintableOutcome(ExitCode.UNKNOWN, "unknown", unknown.what());
        };
    }

    private static PrintableOutcome moved(String leader) {
        return new PrintableOutcome(
                ExitCode.NO_CONNECTION,
                "moved",
                "The leader is " + leader
                        + ", but no given address has led to it. Give --server the addresses of all nodes, or add"
                        + " --observer with the observer address of a node whose ports are not forwarded.");
    }

    private static PrintableOutcome refused(Refusal refusal) {
        ExitCode code = refusal.reason() == Refusal.Reason.BAD_REQUEST ? ExitCode.USAGE : ExitCode.NO_CONNECTION;
        return new PrintableOutcome(code, "refused", refusal.sentence());
    }

    private ExitCode failed(Key key, PrintableOutcome outcome) {
        return failed(outcome.code(), key, outcome.outcome(), outcome.message());
    }

    public ExitCode failed(ExitCode code, Key key, String outcome, String sentence) {
        if (out.isJson()) {
            out.print("", "outcome", outcome, "key", key.text(), "message", sentence);
        } else {
            err.line("ticketing: " + sentence);
        }
        return code;
    }
}
