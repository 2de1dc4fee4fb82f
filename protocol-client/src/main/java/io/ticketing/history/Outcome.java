package io.ticketing.history;

/** The outcome of a request, as far as the client knows it. */
public sealed interface Outcome {
    /**
     * Has one constant for each record that implements this interface, so that the compiler can check a switch for
     * completeness on Java 17.
     */
    enum Type {
        GRANTED,
        TIMED_OUT,
        BUSY,
        RELEASED,
        NOT_CURRENT,
        NOTHING_DONE,
        UNKNOWN
    }

    /** Returns the constant that identifies this record in a switch. */
    Type type();

    /** The keys were granted with this unsigned fencing token. */
    record Granted(long fencingToken) implements Outcome {
        @Override
        public Type type() {
            return Type.GRANTED;
        }
    }

    /** The acquire timed out (reply {@code T}). */
    record TimedOut() implements Outcome {
        @Override
        public Type type() {
            return Type.TIMED_OUT;
        }
    }

    /** The acquire was refused because a queue or the server was full (reply {@code B}). */
    record Busy() implements Outcome {
        @Override
        public Type type() {
            return Type.BUSY;
        }
    }

    /** The keys were released (reply {@code R}). */
    record Released() implements Outcome {
        @Override
        public Type type() {
            return Type.RELEASED;
        }
    }

    /** The release was refused because its token was not current (reply {@code N}). */
    record NotCurrent() implements Outcome {
        @Override
        public Type type() {
            return Type.NOT_CURRENT;
        }
    }

    /** The request certainly had no effect, because it was refused, redirected or never sent. */
    record NothingDone() implements Outcome {
        @Override
        public Type type() {
            return Type.NOTHING_DONE;
        }
    }

    /**
     * No reply arrived. The request may have taken effect at any time after the call, may still do so, or may never do
     * so.
     */
    record Unknown() implements Outcome {
        @Override
        public Type type() {
            return Type.UNKNOWN;
        }
    }
}
