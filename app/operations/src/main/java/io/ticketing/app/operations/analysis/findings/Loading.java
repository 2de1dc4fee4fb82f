package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.platform.words.Formats;

/**
 * What a diagnosis is still waiting for, so that it is incomplete.
 *
 * @param percent how much of it has been read, from 0 to 99
 */
public record Loading(Part part, int percent) {
    /** What is being read. */
    public enum Part {
        /** The server's history, which shows what is usual. */
        HISTORY,
        /** The events up to the present. */
        EVENTS
    }

    /** Formats the progress, such as "40 %". */
    public String share() {
        return Formats.chosenPercent(percent);
    }

    /** Rounds a share from 0 to 1 down, and never to 100 %. */
    public static Loading of(Part part, double share) {
        return new Loading(part, Math.clamp((long) (100 * share), 0, 99));
    }
}
