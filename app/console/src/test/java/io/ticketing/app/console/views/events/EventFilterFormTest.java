package io.ticketing.app.console.views.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.views.events.EventFilterForm.Field;
import io.ticketing.app.console.views.events.EventFilterForm.FieldError;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.platform.time.TimeText;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.MatrixRow;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EventFilterFormTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    /** This is 12:30 in Berlin. */
    private static final Instant NOW = Instant.parse("2026-03-02T11:30:00Z");
    /** An event with token 5 and owner 5000. The tests attribute it to node n2. */
    private static final ReportedEvent EVENT = Observed.granted(1, "order:5", 5);

    private final EventFilterForm form = new EventFilterForm(() -> NOW, BERLIN, NameTable.EMPTY);

    private boolean passes() {
        return form.filterProperty().get().test(new EventLine.OfEvent(EVENT, "n2"));
    }

    @ParameterizedTest
    @CsvSource({
        "KEY, ORDER, stock",
        "KEY, Order:*, order:*:lines",
        "TEXT, granted order:*, granted stock:*",
        "OWNER, 5000, 500",
        "TOKEN, 5, 50",
        "NODE, N2, n1",
        "TEXT, a1 granted order, a1 busy order"
    })
    void eachFieldFiltersItsPartOfTheEvent(Field field, String right, String wrong) {
        form.typed(field).set(right);
        assertThat(passes()).isTrue();
        form.typed(field).set(wrong);
        assertThat(passes()).isFalse();
    }

    @Test
    void aClientIsFoundByTheNameThatItsWaitsAreCountedUnder() {
        ReportedEvent ofClient = new EventScript(0)
                .granted(0xC3C2_5506_0000_0007L, 5, "k")
                .take()
                .getFirst();
        form.typed(Field.TEXT).set("#c3c25506…");
        assertThat(passes()).isFalse();
        assertThat(form.filterProperty().get().test(new EventLine.OfEvent(ofClient, "n2")))
                .isTrue();
    }

    @Test
    void rowAndOutcomeMustBothMatch() {
        form.rowProperty().set(MatrixRow.A1);
        form.outcomeProperty().set(EventChoice.of(ObservedEvent.Kind.GRANTED));
        assertThat(passes()).isTrue();
        form.outcomeProperty().set(EventChoice.of(ObservedEvent.Kind.BUSY));
        assertThat(passes()).isFalse();

        form.clear();
        assertThat(passes()).isTrue();
        assertThat(form.isEmpty()).isTrue();
    }

    @Test
    void gapsAreFilteredOnlyByTime() {
        form.typed(Field.KEY).set("another");
        form.typed(Field.FROM).set("12:00");
        EventFilter filter = form.filterProperty().get();
        assertThat(filter.test(new EventLine.Gap(3, NOW.toEpochMilli()))).isTrue();
        assertThat(filter.test(new EventLine.Gap(3, NOW.minusSeconds(3_600).toEpochMilli())))
                .isFalse();
    }

    @Test
    void anInvalidFieldHidesNothingAndIsReported() {
        form.typed(Field.TOKEN).set("#5");
        form.typed(Field.FROM).set("noon");
        assertThat(passes()).isTrue();
        assertThat(form.problemOf(Field.TOKEN)).contains(FieldError.NO_NUMBER);
        assertThat(form.problemOf(Field.FROM)).contains(FieldError.NO_TIME);
        assertThat(form.problemOf(Field.UNTIL)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "12:03, 2026-03-02T11:03:00Z",
        "12:03:07, 2026-03-02T11:03:07Z",
        "'12:03:07,114', 2026-03-02T11:03:07.114Z",
        "23:50, 2026-03-01T22:50:00Z",
        "2026-03-01, 2026-02-28T23:00:00Z",
        "2026-03-01 08:15, 2026-03-01T07:15:00Z",
        "2026-07-01T14:04:05.007+02:00, 2026-07-01T12:04:05.007Z",
        "-90s, 2026-03-02T11:28:30Z",
        "-2h, 2026-03-02T09:30:00Z",
        "-1d, 2026-03-01T11:30:00Z"
    })
    void timesAreReadAsPeopleAndExportsWriteThem(String typed, Instant meant) {
        form.typed(Field.FROM).set(typed);
        assertThat(form.filterProperty().get().range().fromMillis()).isEqualTo(meant.toEpochMilli());
    }

    @ParameterizedTest
    @ValueSource(strings = {"25:00", "12", "-5", "-5x", "2026-13-01", "2026-03-01 noon", "-99999999999s"})
    void invalidTimesAreRejected(String typed) {
        assertThat(new TimeText(BERLIN, NOW.toEpochMilli()).read(typed)).isEmpty();
    }

    @Test
    void aRangeInTheRepeatedHourIncludesBothOccurrences() {
        form.typed(Field.FROM).set("2025-10-26 02:10");
        form.typed(Field.UNTIL).set("2025-10-26 02:20");

        assertThat(form.filterProperty().get().range())
                .isEqualTo(new EventFilter.EventTimeRange(
                        Instant.parse("2025-10-26T00:10:00Z").toEpochMilli(),
                        Instant.parse("2025-10-26T01:20:00Z").toEpochMilli()));
    }
}
