package io.ticketing.app.console.views.cluster;

/** What a {@link StatusLine} says about the cluster or the user's application. */
record Headline(StatusLine.Health health, String text) {
    /** Returns this headline, with a warning in place of a good mark unless the other one is good too. */
    Headline goodOnlyWith(Headline other) {
        return health == StatusLine.Health.GOOD && other.health != StatusLine.Health.GOOD
                ? new Headline(StatusLine.Health.WARNING, text)
                : this;
    }
}
