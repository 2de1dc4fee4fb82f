package io.ticketing.app.operations.output.drawing;

/** The role of a colour in a drawing. The theme maps each role to an actual colour. */
public enum ThemeColour {
    SURFACE,
    TEXT,
    MUTED,
    LINE,
    TRACK,
    ACCENT,
    HELD,
    WAITING,
    EXPIRED,
    ALARM
}
