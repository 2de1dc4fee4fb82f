package io.ticketing.app.demo;

import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The stories of the demo. Except for the first two, each story causes the kind of finding that has the same name. */
public enum Story {
    EVERYDAY(Backend.SERVER, play -> play.closeLater(DemoLoad.start(play.server()))),
    PAYMENTS(Backend.SERVER, play -> play.closeLater(new PaymentsStory(play.server()).playInRealTime())),
    HANGING_HOLDER(Backend.SERVER_WITH_SHOP, ClientIncidents::hangingHolder),
    HOT_KEY(Backend.SERVER_WITH_SHOP, ClientIncidents::hotKey),
    LEASE_OVERRUN(Backend.SERVER_WITH_SHOP, ClientIncidents::leaseOverrun),
    DEAD_HOLDER(Backend.SERVER_WITH_SHOP, ClientIncidents::deadHolder),
    ORPHANED_GRANT(Backend.SERVER_WITH_SHOP, ClientIncidents::orphanedGrant),
    STARVATION(Backend.SERVER_WITH_SHOP, ClientIncidents::starvation),
    LEAK(Backend.SERVER_WITH_SHOP, ClientIncidents::leak),
    DEADLOCK(Backend.SERVER_WITH_SHOP, ClientIncidents::deadlock),
    CAPACITY(Backend.SERVER_WITH_SHOP, ClientIncidents::capacity),
    RESTART(Backend.SERVER_WITH_SHOP, ServiceIncidents::restart),
    NO_LEADER(Backend.CLUSTER, ServiceIncidents::noLeader),
    NODE_DOWN(Backend.CLUSTER, ServiceIncidents::nodeDown),
    REPLICAS_DIFFER(Backend.RECORDING, _ -> {}),
    UNREACHABLE(Backend.SERVER_WITH_SHOP, ServiceIncidents::unreachable),
    THRESHOLD(Backend.SERVER_WITH_SHOP, ClientIncidents::threshold);

    private final Backend backend;

    @SuppressWarnings("ImmutableEnumChecker") // The scripts are functions without state.
    private final Script script;

    /** What a story runs on. */
    enum Backend {
        /** The embedded server. */
        SERVER,
        /** The embedded server, with the healthy load of {@link BackgroundShopLoad}. */
        SERVER_WITH_SHOP,
        /** A local cluster of three processes, which has its own light load. */
        CLUSTER,
        /** No server runs. See {@link DemoRecording}. */
        RECORDING
    }

    /** Starts a story's clients and threads, and returns at once. */
    private interface Script {
        void begin(StoryRun play) throws IOException;
    }

    Story(Backend backend, Script script) {
        this.backend = backend;
        this.script = script;
    }

    /** Returns the story with this {@link #label}, ignoring case. */
    public static Optional<Story> byLabel(String label) {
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
        return backend == Backend.CLUSTER;
    }

    /** Returns whether the story is replayed from the {@link DemoRecording} instead of running in a sandbox. */
    public boolean isRecorded() {
        return backend == Backend.RECORDING;
    }

    void begin(StoryRun play) throws IOException {
        if (backend == Backend.SERVER_WITH_SHOP) {
            BackgroundShopLoad.open(play);
        }
        script.begin(play);
    }
}
