package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.protocol.WireVersion;
import java.util.Arrays;
import java.util.List;

/** Lists all simulated incidents and healthy loads (the "stories") on which the diagnosis is tested. */
public final class Stories {
    private static final List<Story> ALL = List.of(
            new HangingHolderStory(),
            new HotKeyStory(),
            new LeaseOverrunStory(),
            new DeadHolderStory(),
            new OrphanedGrantStory(WireVersion.V0_3),
            new OrphanedGrantStory(WireVersion.V0_4),
            new StarvationStory(),
            new LeakStory(),
            new DeadlockStory(),
            new SelfDeadlockStory(),
            new FullQueueStory(),
            new FullTableStory(),
            new TooManyConnectionsStory(),
            new RestartStory(),
            new NoLeaderStory(),
            new NodeDownStory(),
            new ReplicasDifferStory(),
            new UnreachableStory(),
            new BatchJobStory(),
            new BusyKeyStory(),
            new LeftToExpireStory(),
            new OneShotAcquireStory(),
            new UnseenHolderStory(),
            new ForkedWorkersStory(),
            new SchedulerStory(),
            new ManyKeysOnceStory(),
            new QueuingThreadsStory(),
            new OrderedTransfersStory(),
            new HarmlessRestartStory());

    private Stories() {}

    /** Returns the simulations named in {@code -Dticketing.story=NAME,NAME}, or all of them by default. */
    public static List<Story> chosen() {
        String names = System.getProperty("ticketing.story");
        return names == null
                ? ALL
                : Arrays.stream(names.split(",", -1)).map(Stories::named).toList();
    }

    public static Story named(String name) {
        return ALL.stream()
                .filter(story -> story.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No story is called " + name + ". Choose from "
                        + ALL.stream().map(Story::name).toList() + "."));
    }
}
