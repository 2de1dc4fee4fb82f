package io.ticketing.history;

/** What a client knows of what became of its request. */
public sealed interface Outcome {
    /** One for each record, to switch over. */
    enum Type {
        GRANTED,
        TIMED_OUT,
        BUSY,
        RELEASED,
        NOT_CURRENT,
        NOTHING_DONE,
        UNKNOWN
    }

    /** Which of the records this is. */
    Type type();

    /** The keys were granted under this token, unsigned. */
    record Granted(long fencingToken) implements Outcome {
        @Override
        public Type type() {
            return Type.GRANTED;
        }
    }

    /** T. */
    record TimedOut() implements Outcome {
        @Override
        public Type type() {
            return Type.TIMED_OUT;
        }
    }

    /** B. */
    record Busy() implements Outcome {
        @Override
        public Type type() {
            return Type.BUSY;
        }
    }

    /** R. */
    record Released() implements Outcome {
        @Override
        public Type type() {
            return Type.RELEASED;
        }
    }

    /** N. */
    record NotCurrent() implements Outcome {
        @Override
        public Type type() {
            return Type.NOT_CURRENT;
        }
    }

    /** The request certainly did nothing: refused, redirected, or never sent. */
    record NothingDone() implements Outcome {
        @Override
        public Type type() {
            return Type.NOTHING_DONE;
        }
    }

    /** No word: it may have happened at any time after the call, may still happen, or never. */
    record Unknown() implements Outcome {
        @Override
        public Type type() {
            return Type.UNKNOWN;
        }
    }
}
