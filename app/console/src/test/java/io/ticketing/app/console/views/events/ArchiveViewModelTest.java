package io.ticketing.app.console.views.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.learn.puzzles.SearchResult;
import io.ticketing.app.operations.output.export.ExportedText;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.recording.archive.Archive;
import io.ticketing.app.operations.recording.archive.EventLine;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Outage;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import org.junit.jupiter.api.Test;

class ArchiveViewModelTest {
    private static final int EVENTS = 5_000;

    private final EventFilterForm form = new EventFilterForm(InstantSource.system(), ZoneOffset.UTC, NameTable.EMPTY);
    private final BooleanProperty raw = new SimpleBooleanProperty();
    private final Memory archive = new Memory();
    private final ArchiveViewModel model = new ArchiveViewModel(form, raw, archive, Runnable::run);

    /** An archive that answers synchronously from a list. */
    private static final class Memory implements Archive {
        private List<EventLine> all = LongStream.rangeClosed(1, EVENTS)
                .<EventLine>mapToObj(i -> new EventLine.OfEvent(Observed.granted(i, "k" + i % 2, i), "n0"))
                .toList();

        @Override
        public void setLimit(long limitBytes) {}

        @Override
        public void find(ArchiveQuery query, int max, Consumer<SearchResult> found) {
            List<EventLine> fits =
                    all.reversed().stream().filter(query.wanted()).toList().reversed();
            int left = Math.max(0, fits.size() - max);
            found.accept(new SearchResult(fits.subList(left, fits.size()), left > 0, 1, List.of()));
        }

        @Override
        public List<Problem> read(ArchiveQuery query, LineConsumer consumer, CancellationCheck check)
                throws IOException {
            for (EventLine line : all) {
                if (query.wanted().test(line)) {
                    consumer.accept(line);
                }
            }
            return List.of();
        }

        @Override
        public Path folder() {
            return Path.of("");
        }
    }

    @Test
    void olderEventsAreAppendedUntilAllAreLoaded() {
        model.open(true);
        assertThat(model.rows(false)).hasSize(EventList.SHOWN);
        assertThat(model.hasOlder()).isTrue();

        model.searchOlder();
        assertThat(model.rows(false)).hasSize(2 * EventList.SHOWN);
        model.searchOlder();
        assertThat(model.rows(false)).hasSize(EVENTS);
        assertThat(model.hasOlder()).isFalse();

        model.search();
        assertThat(model.rows(false)).hasSize(EventList.SHOWN);
    }

    @Test
    void aRequestOnDiskIsFoundWholeWhicheverOfItsEventsMatches() {
        RequestScript script = new RequestScript();
        RequestScript.Request served = script.request(1, 7, "k").arrives().queues();
        script.request(2, 8, "k").arrives().queues();
        script.after(2_000);
        served.isHanded(5);
        archive.all = script.take();
        model.open(true);

        form.typed(EventFilterForm.Field.TOKEN).set("5");
        assertThat(RequestScript.described(model.rows(false))).containsExactly("GRANTED [1, 2, 5]");

        form.clear();
        form.outcomeProperty().set(EventChoice.of(ObservedEvent.Kind.QUEUED));
        assertThat(RequestScript.described(model.rows(false))).containsExactly("GRANTED [1, 2, 5]", "UNKNOWN [3, 4]");

        form.clear();
        form.typed(EventFilterForm.Field.UNTIL).set("2025-12-01 12:00:01");
        assertThat(RequestScript.described(model.rows(false))).containsExactly("GRANTED [1, 2, 5]", "UNKNOWN [3, 4]");

        form.clear();
        form.typed(EventFilterForm.Field.TEXT).set("unknown");
        assertThat(RequestScript.described(model.rows(false))).containsExactly("UNKNOWN [3, 4]");

        form.clear();
        raw.set(true);
        assertThat(model.rows(true)).hasSize(5);
    }

    @Test
    void aSearchListsNoConnectionsAndWarnsOnlyWhereEventsMayBeMissing() {
        RequestScript script = new RequestScript();
        script.request(1, 7, "k").arrives().queues();
        script.mark(outage(AppProblem.of("outage.lost", "n1"), 1_000));
        script.mark(outage(AppProblem.of("outage.back", "n1"), 2_000));
        archive.all = script.take();
        model.open(true);
        assertThat(model.rows(false)).hasSize(3);

        form.typed(EventFilterForm.Field.KEY).set("k");
        assertThat(RequestScript.described(model.rows(false))).containsExactly("UNKNOWN [1, 2]");
        assertThat(model.gaps()).isEmpty();

        archive.all = Stream.concat(archive.all.stream(), Stream.of(outage(AppProblem.of("outage.restart"), 3_000)))
                .toList();
        raw.set(true);
        assertThat(model.rows(true)).hasSize(2).noneMatch(EventRow::isMarker);
        assertThat(model.gaps())
                .contains(new EventGaps.Period(RequestScript.WALL_MILLIS, RequestScript.WALL_MILLIS + 3_000));
    }

    private static EventLine outage(Problem what, long afterMillis) {
        return new EventLine.OfOutage(new Outage(what, RequestScript.WALL_MILLIS + afterMillis));
    }

    @Test
    void theExportHasAllMatchingEventsAndNotOnlyTheShownOnes() {
        model.open(true);
        form.typed(EventFilterForm.Field.KEY).set("k1");

        assertThat(ExportedText.csv(model.captured().sheet())).hasSize(1 + EVENTS / 2);
    }
}
