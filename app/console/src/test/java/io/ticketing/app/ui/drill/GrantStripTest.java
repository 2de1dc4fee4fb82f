package io.ticketing.app.ui.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drill.DrillMoment;
import io.ticketing.app.drill.DrillPhase;
import io.ticketing.app.drill.DrillStories;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class GrantStripTest {
    @Test
    void tenthsThatNobodyLookedAtHadNothing() {
        GrantStrip strip = GrantStrip.EMPTY.with(at(120, 7), 0).with(at(430, 9), 7);

        assertThat(strip.grants()).containsExactly(0, 7, 0, 0, 2);
        assertThat(strip.most()).isEqualTo(7);
    }

    @Test
    void whatWasMeasuredReplacesWhatWasSeen() {
        GrantStrip strip = GrantStrip.of(DrillStories.sound());

        assertThat(strip.grants()).hasSize(150);
        assertThat(strip.fault()).hasValue(30);
        assertThat(strip.leader()).hasValue(39);
        assertThat(strip.grant()).hasValue(40);
        assertThat(strip.undone()).hasValue(110);
    }

    @Test
    void aDrillThatIsForgottenDoesNotGrowWithoutEnd() {
        GrantStrip strip = GrantStrip.EMPTY.with(at(Long.MAX_VALUE / 1_000_000, 3), 0);

        assertThat(strip.grants()).hasSize(GrantStrip.MOST_TENTHS);
        assertThat(List.of(strip.most())).containsExactly(3);
    }

    private static DrillMoment at(long millis, long grants) {
        return new DrillMoment(
                DrillPhase.LOAD,
                millis,
                grants,
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                List.of());
    }
}
