package io.ticketing.app.demo;

import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The stories of the demo. Except for the first two, each story causes the kind of finding that has the same name. */
public enum Story {
    EVERYDAY(Venue.SERVER, play -> play.keep(DemoLoad.start(play.server()))),
    PAYMENTS(Venue.SERVER, play -> play.keep(new PaymentsStory(play.server()).playOn())),
    HANGING_HOLDER(Venue.SERVER_WITH_SHOP, ClientIncidents::hangingHolder),
    HOT_KEY(Venue.SERVER_WITH_SHOP, ClientIncidents::hotKey),
    LEASE_OVERRUN(Venue.SERVER_WITH_SHOP, ClientIncidents::leaseOverrun),
    DEAD_HOLDER(Venue.SERVER_WITH_SHOP, ClientIncidents::deadHolder),
    ORPHANED_GRANT(Venue.SERVER_WITH_SHOP, ClientIncidents::orphanedGrant),
    STARVATION(Venue.SERVER_WITH_SHOP, ClientIncidents::starvation),
    LEAK(Venue.SERVER_WITH_SHOP, ClientIncidents::leak),
    DEADLOCK(Venue.SERVER_WITH_SHOP, ClientIncidents::deadlock),
    CAPACITY(Venue.SERVER_WITH_SHOP, ClientIncidents::capacity),
    RESTART(Venue.SERVER_WITH_SHOP, ServiceIncidents::restart),
    NO_LEADER(Venue.CLUSTER, ServiceIncidents::noLeader),
    NODE_DOWN(Venue.CLUSTER, ServiceIncidents::nodeDown),
    REPLICAS_DIFFER(Venue.RECORDING, _ -> {}),
    UNREACHABLE(Venue.SERVER_WITH_SHOP, ServiceIncidents::unreachable),
    THRESHOLD(Venue.SERVER_WITH_SHOP, ClientIncidents::threshold);

    private final Venue venue;

    @SuppressWarnings("ImmutableEnumChecker") // The scripts are functions without state.
    private final Script script;

    /** What a story runs on. */
    enum Venue {
        /** The embedded server. */
        SERVER,
        /** The embedded server, with the healthy load of {@link Shop}. */
        SERVER_WITH_SHOP,
        /** A local cluster of three processes, which has its own light load. */
        CLUSTER,
        /** No server runs. See {@link DemoRecording}. */
        RECORDING
    }

    /** Starts a story's clients and threads, and returns at once. */
    private interface Script {
        void begin(Performance play) throws IOException;
    }

    Story(Venue venue, Script script) {
        this.venue = venue;
        this.script = script;
    }

    /** Returns the story with this {@link #label}, ignoring case. */
    public static Optional<Story> labelled(String label) {
        return Arrays.stream(values())
                .filter(story -> story.label().equalsIgnoreCase(label))
                .findFirst();
    }

    /** Returns the story's name on the command line, such as {@code hot-key}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether the story runs on a local cluster, which takes a few seconds to start. */
    public boolean needsCluster() {
        return venue == Venue.CLUSTER;
    }

    /** Returns whether the story is replayed from the {@link DemoRecording} instead of running in a sandbox. */
    public boolean isRecorded() {
        return venue == Venue.RECORDING;
    }

    void begin(Performance play) throws IOException {
        if (venue == Venue.SERVER_WITH_SHOP) {
            Shop.open(play);
        }
        script.begin(play);
    }
}
