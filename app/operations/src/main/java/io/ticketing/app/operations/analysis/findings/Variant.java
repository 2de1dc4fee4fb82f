package io.ticketing.app.operations.analysis.findings;

/** The cases of a kind of finding that have a title of their own. Each is known by a sentence of its summary. */
public enum Variant {
    /** The keys that pile up are meant to stay. */
    MARKERS("leak.markers", "title.markers"),

    HUNG_DISK("stalled.disk", "title.hung"),

    /** The server is stalled because it refuses its clients' connections. */
    LOCK_OUT("stalled.refusing", "title.locked-out"),

    /** The wait after a crash, in which no key gets a second holder. */
    GRACE("restart.grace", "title.grace"),

    BROKEN_LINK("down.link", "title.link"),
    FORCED_OVERRUN("overrun.forced", "title.forced"),

    /** A person took all the locks to blame. That is a hint, and does not lessen the harm. */
    BY_HAND("hand.all", "title.hand");

    private final String sentence;
    private final String title;

    Variant(String sentence, String title) {
        this.sentence = sentence;
        this.title = title;
    }

    /** Returns how the name of its sentence begins. */
    public String sentence() {
        return sentence;
    }

    String title() {
        return title;
    }
}
