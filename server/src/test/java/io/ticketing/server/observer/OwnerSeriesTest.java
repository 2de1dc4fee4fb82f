package io.ticketing.server.observer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class OwnerSeriesTest {
    private static final long OWNER = 7L << 32;

    private final OwnerSeries series = new OwnerSeries();

    @Test
    void aClientIsFoundOnAnyOfItsConnectionsWhileThatIsOpen() {
        series.acquired(1, OWNER + 1);
        assertThat(series.connectionOf(OWNER)).isEqualTo(1);
        assertThat(series.takeChanged()).containsExactly(7L);
        series.closed(1);
        assertThat(series.connectionOf(OWNER)).isZero();
        assertThat(series.takeChanged()).containsExactly(7L);
        series.acquired(2, OWNER + 2);
        assertThat(series.connectionOf(OWNER)).isEqualTo(2);
    }

    @Test
    void neitherAnotherClientNorAnOwnerChosenByHandIsTakenForTheHolder() {
        series.acquired(1, 2 * OWNER);
        series.acquired(2, 5);
        assertThat(series.connectionOf(OWNER)).isZero();
        assertThat(series.connectionOf(5)).isZero();
    }
}
