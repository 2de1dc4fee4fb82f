package io.ticketing.app.operations.analysis.grouping;

import io.ticketing.app.operations.state.keys.KeyPattern;

/** A pattern that the detector has handed out, with the evidence for and against merging it with others. */
final class KnownPattern {
    final KeyPattern pattern;
    final String firstWord;
    final String example;
    boolean hasSeveralKeys;

    /** Whether a client was willing to wait for it. A scheduled job is tried without waiting. */
    boolean isWaitedFor;

    /** Whether it is exempt from merging. */
    boolean isPinned;

    /** One of its keys that has a random token, or an empty string. */
    String tokenExample = "";

    long grants;
    long firstGrantNanos;

    KnownPattern(String text, String example) {
        this.pattern = new KeyPattern(text);
        this.firstWord = text.substring(0, IdSyntax.wordEnd(text, 0));
        this.example = example;
    }

    String text() {
        return pattern.text();
    }

    /** Returns whether the pattern has grouped nothing so far. Many such patterns show that an id was missed. */
    boolean isLoose() {
        return !hasSeveralKeys && !isPinned;
    }
}
