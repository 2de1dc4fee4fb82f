package io.ticketing.app.operations.analysis.alarms;

/** What the parser expected at the position of a syntax error in a threshold. */
public enum ExpectedInput {
    NAME("the name of a threshold"),
    ABOVE("\">\""),
    COUNT("a whole number up to 9999999, such as 10"),
    NUMBER("a number such as 0.5 (below 100 for a percentage)"),
    RATE_UNIT("\"%\" or \"/s\""),
    PER("\"/\""),
    WAIT("a duration up to 24h, such as 500ms or 5s"),
    WINDOW("a duration from 1s to 1h, such as min or 10min"),
    OVER("\"over\" and a duration from 1s to 1h"),
    OVER_OR_END("\"over\" and a duration from 1s to 1h, or the end of the threshold"),
    END("the end of the threshold");

    private final String description;

    ExpectedInput(String description) {
        this.description = description;
    }

    /** Returns an English description for use within a sentence. */
    String description() {
        return description;
    }
}
