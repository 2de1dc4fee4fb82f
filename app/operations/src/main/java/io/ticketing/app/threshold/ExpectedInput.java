package io.ticketing.app.threshold;

/** What the parser expected at the position of a syntax error in a threshold. */
public enum ExpectedInput {
    NAME("the name of a threshold"),
    ABOVE("\">\""),
    COUNT("a whole number up to 9999999, such as 10"),
    NUMBER("a number such as 0.5, below 100 before \"%\""),
    RATE_UNIT("\"%\" or \"/s\""),
    PER("\"/\""),
    WAIT("a time up to 24h, such as 500ms or 5s"),
    WINDOW("a time from 1s to 1h, such as min or 10min"),
    OVER("\"over\" and a time from 1s to 1h"),
    OVER_OR_END("\"over\" and a time from 1s to 1h, or nothing more"),
    END("nothing more");

    private final String words;

    ExpectedInput(String words) {
        this.words = words;
    }

    /** Returns an English description for use within a sentence. */
    String words() {
        return words;
    }
}
