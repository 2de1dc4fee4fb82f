package io.ticketing.app.cli.inspect.record;

import java.util.List;

/** What one holder has done to its keys, as the holder and the operator know it. Instants to come are {@link #NEVER}. */
final class Fault {
    static final long NEVER = Long.MAX_VALUE;

    final Kind kind;
    final Ending ending;
    final List<String> keys;
    final String host;

    /** When the holder got its first key if it hangs, and otherwise when it died. */
    long sinceNanos = NEVER;

    long untilNanos = NEVER;

    enum Kind {
        HANG("Hanging holder"),
        CRASH("Dead holder");

        final String title;

        Kind(String title) {
            this.title = title;
        }
    }

    enum Ending {
        FORCE("which was not the holder"),
        EXPIRY("when the lease ran out"),
        RELEASE("the holder's own release");

        final String words;

        Ending(String words) {
            this.words = words;
        }
    }

    Fault(Kind kind, Ending ending, List<String> keys, String host) {
        this.kind = kind;
        this.ending = ending;
        this.keys = keys;
        this.host = host;
    }

    @Override
    public String toString() {
        return "%s of %s on %s from %s to %s by %s"
                .formatted(kind, host, keys, Troubles.time(sinceNanos), Troubles.time(untilNanos), ending);
    }
}
