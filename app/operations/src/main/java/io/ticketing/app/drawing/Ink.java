package io.ticketing.app.drawing;

/** What a mark is drawn with: a token of the theme, which gives it its colour. */
public enum Ink {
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
