package io.ticketing.app.operations.analysis.findings.generator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.WireVersion;
import io.ticketing.recording.SignalEntry;
import io.ticketing.testing.Seeds;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the simulation itself, without running the diagnosis on it. */
class WorldTest {
    @Test
    void aSeedGivesTheSameEventsAtEitherSampling() {
        Story story = new BatchJobStory();
        long seed = LongStream.range(0, 100)
                .filter(each ->
                        !World.play(story, each, Sampling.HISTORY).notes().contains(" at "))
                .findFirst()
                .orElseThrow();

        List<String> sampled = describe(events(World.play(story, seed, Sampling.HISTORY)));

        assertThat(sampled).hasSizeGreaterThan(100);
        assertThat(describe(events(World.play(story, seed, Sampling.LIVE)))).startsWith(sampled.toArray(String[]::new));
    }

    @Test
    void aClientWhoseGrantWasLostQueuesBehindItsOwnOwner() {
        Run run = World.play(new OrphanedGrantStory(WireVersion.V0_3), 0, Sampling.LIVE);

        List<Long> unseenOwners = run.signals().stream()
                .map(SignalEntry::signal)
                .flatMap(signal -> switch (signal) {
                    case Signal.Snapshot snapshot -> snapshot.keys().stream();
                    case Signal.Delta delta -> delta.changed().stream();
                    default -> Stream.empty();
                })
                .flatMap(key -> Stream.ofNullable(key.holder()))
                .filter(holder ->
                        Math.abs(holder.grantedNanos() - run.troubleNanos().orElseThrow()) < VirtualTime.SECOND / 50)
                .map(ObservedHolder::owner)
                .toList();

        assertThat(events(run))
                .anyMatch(event -> event.kind() == ObservedEvent.Kind.QUEUED
                        && event.atNanos() > run.troubleNanos().orElseThrow() + VirtualTime.SECOND / 10
                        && unseenOwners.contains(event.owner()));
    }

    @Test
    @Tag("exhaustive")
    void aHealthyRunHasNoBusyRepliesOrLateReleases() {
        assertHealthyUntilTheTrouble(List.of(new BatchJobStory(), new LeaseOverrunStory(), new FullQueueStory()));
    }

    @Test
    @Tag("exhaustive")
    @Tag("long")
    void everyStoryIsHealthyUntilItsTrouble() {
        assertHealthyUntilTheTrouble(Stories.chosen());
    }

    private static void assertHealthyUntilTheTrouble(List<Story> stories) {
        for (Story story : stories) {
            // Some seeds give a story about nodes an idle cluster.
            AtomicLong seen = new AtomicLong();
            Seeds.each(Seeds.first(4), seed -> {
                Run run = World.play(story, seed, Sampling.HISTORY);
                seen.addAndGet(events(run).size());
                assertThat(events(run))
                        .as("%s: %s", story.name(), run.notes())
                        .filteredOn(event ->
                                event.atNanos() < run.troubleNanos().orElse(Long.MAX_VALUE) - VirtualTime.SECOND)
                        .filteredOn(event -> event.fencingToken() != -1)
                        .extracting(ReportedEvent::kind)
                        .doesNotContain(ObservedEvent.Kind.BUSY, ObservedEvent.Kind.NOT_CURRENT);
            });
            assertThat(seen).as("the events of %s", story.name()).hasPositiveValue();
        }
    }

    private static List<ReportedEvent> events(Run run) {
        return run.signals().stream()
                .flatMap(entry ->
                        entry.signal() instanceof Signal.Events batch ? batch.events().stream() : Stream.empty())
                .toList();
    }

    private static List<String> describe(List<ReportedEvent> events) {
        return events.stream()
                .map(event -> event.kind() + " " + event.keys() + " " + event.owner() + " " + event.address())
                .toList();
    }
}
