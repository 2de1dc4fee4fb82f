package io.ticketing.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SeedsTest {
    @Test
    void aFailureNamesTheSeedThatRepeatsItAlone() {
        List<Long> drawn = new ArrayList<>();
        assertThatThrownBy(() -> Seeds.each(100, random -> {
                    drawn.add(random.nextLong());
                    assertThat(drawn).hasSizeLessThan(8);
                }))
                .hasMessageContaining("-Dticketing.seed=7:");

        List<Long> again = new ArrayList<>();
        System.setProperty("ticketing.seed", "7");
        try {
            Seeds.each(100, random -> again.add(random.nextLong()));
        } finally {
            System.clearProperty("ticketing.seed");
        }
        assertThat(drawn).doesNotHaveDuplicates();
        assertThat(again).containsExactly(drawn.getLast());
    }
}
