package io.ticketing.app.audit;

import io.ticketing.app.state.Fate;
import io.ticketing.app.state.Fate.After;

/**
 * What became of a request, as the audit file has it.
 *
 * @param word one word or two
 * @param tokenAfter the fencing token of whoever holds the key afterwards; empty when nobody does or it is not known
 * @param detail what else is known; may be empty
 */
record Outcome(String word, String tokenAfter, String detail) {
    /** Of a fate that is not {@link Fate.Running}. */
    static Outcome of(Fate fate) {
        return switch (fate) {
            case Fate.Running _ -> unknown("No reply has come yet.");
            case Fate.Granted granted -> new Outcome("granted", Long.toUnsignedString(granted.fencingToken()), "");
            case Fate.TimedOut _ -> plain("timed out");
            case Fate.Busy _ -> plain("busy");
            case Fate.Released released -> after("released", released.after());
            case Fate.NotCurrent notCurrent -> after("not current", notCurrent.now());
            case Fate.NoLongerHeld gone -> after("unknown, no longer held", gone.now());
            case Fate.NotHeld _ -> plain("unknown, not held");
            case Fate.StillHeld _ -> plain("unknown, still held");
            case Fate.Refused refused -> new Outcome("refused", "", refused.sentence());
            case Fate.Unknown unknown -> unknown(unknown.sentence());
            case Fate.Left _ -> unknown("The console left the server before the reply came.");
        };
    }

    static Outcome unknown(String detail) {
        return new Outcome("unknown", "", detail);
    }

    private static Outcome plain(String word) {
        return new Outcome(word, "", "");
    }

    private static Outcome after(String word, After after) {
        return switch (after) {
            case After.NotYetKnown _ -> plain(word);
            case After.Nobody _ -> new Outcome(word, "", "nobody holds it");
            case After.HeldBy by ->
                new Outcome(word, Long.toUnsignedString(by.fencingToken()), "held by " + by.address());
        };
    }
}
