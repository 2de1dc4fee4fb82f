package io.ticketing.app.operations.recording.history;

import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.recording.NodeHistory;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.recording.SignalEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MergedHistoriesTest {
    private static NodeHistory reporting(int slot, int seconds) {
        List<SignalEntry> reports = LongStream.rangeClosed(1, seconds)
                .map(TimeUnit.SECONDS::toNanos)
                .mapToObj(nanos -> new SignalEntry(
                        nanos, observer(slot), new Signal.Figures(NodeFigures.getDefaultInstance(), nanos)))
                .collect(Collectors.toCollection(ArrayList::new));
        // What the console saw itself can end with any kind of message.
        reports.add(new SignalEntry(reports.getLast().atNanos(), observer(slot), new Signal.RoundTrip(1, 0)));
        return new NodeHistory(observer(slot), List.of(), 0, reports);
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "8, 1"})
    void onlyAHistoryThatEndsWellBeforeTheOthersEndsWithAGap(int secondsEarlier, int gaps) throws IOException {
        MergedHistories merged = new MergedHistories(List.of(reporting(0, 10), reporting(1, 10 + secondsEarlier)));
        List<SignalEntry> all = new ArrayList<>();
        for (var entry = merged.next(); entry.isPresent(); entry = merged.next()) {
            all.add(entry.get());
        }

        assertThat(all).extracting(SignalEntry::atNanos).isSorted();
        assertThat(all)
                .filteredOn(entry -> entry.atNanos() > 0 && entry.signal() instanceof Signal.Lost)
                .hasSize(gaps)
                .allMatch(entry -> entry.node().equals(observer(0)));
    }
}
