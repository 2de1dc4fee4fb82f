package io.ticketing.app.console.kit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CssScalerTest {
    @Test
    void sizesAreScaledButHairlinesColoursAndOpacitiesAreNot() {
        String css = ".a { -fx-font-size: 13px; -fx-padding: 4 2 2.5 0; -fx-border-width: 0 0 1 0; -fx-opacity: 0.45; }"
                + ".b { -fx-background-color: #b42318; -fx-fixed-cell-size: 24; -t-track: #e3e8ee }";
        assertThat(CssScaler.of(css, 200))
                .isEqualTo(".a { -fx-font-size: 26.00px; -fx-padding: 8.00 4.00 5.00 0; -fx-border-width: 0 0 1 0;"
                        + " -fx-opacity: 0.45; }"
                        + ".b { -fx-background-color: #b42318; -fx-fixed-cell-size: 48.00; -t-track: #e3e8ee }");
    }

    @Test
    void theDefaultSizeLeavesTheCssUnchanged() {
        assertThat(CssScaler.of(".a { -fx-spacing: 6; }", 100)).isEqualTo(".a { -fx-spacing: 6.00; }");
    }
}
