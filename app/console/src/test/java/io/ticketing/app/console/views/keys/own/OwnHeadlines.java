package io.ticketing.app.console.views.keys.own;

/** Lets the tests of other packages read what the bar would say. */
public final class OwnHeadlines {
    private OwnHeadlines() {}

    public static String first(OwnRequests requests) {
        return requests.sentences()
                .headline(requests.lines(requests.now().nowNanos()).getFirst(), requests.now());
    }
}
