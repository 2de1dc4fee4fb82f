package io.ticketing.app.console.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the style sheets to the scale of sizes and the color tokens that {@code controls.css} describes. */
class DesignSystemTest {
    @Test
    void textUsesTheBundledFonts() {
        assertThat(valuesOf("font-family")).containsOnly("\"IBM Plex Sans\"", "\"IBM Plex Mono\"");
    }

    @Test
    void textSizesAreOnTheScale() {
        assertThat(valuesOf("font-size")).isNotEmpty().isSubsetOf("11px", "12px", "13px", "15px", "20px", "28px");
    }

    @Test
    void paddingAndGapsAreOnTheScale() {
        assertThat(valuesOf("padding|spacing|hgap|vgap|graphic-text-gap").stream()
                        .flatMap(sides -> Stream.of(sides.split(" "))))
                .isNotEmpty()
                .isSubsetOf("0", "1", "2", "4", "8", "12", "16", "24");
    }

    @Test
    void colorsAreTokens() {
        assertThat(valuesOf("[a-z-]*(?:color|fill|stroke)"))
                .isNotEmpty()
                .noneMatch(Pattern.compile("#|rgb|\\b(white|black|red|green|blue|gr[ae]y)\\b")
                        .asPredicate());
    }

    /** Stale data may be all there is during an incident. Paler text would fall below the required contrast. */
    @Test
    void staleDataKeepsItsOpacity() {
        assertThat(sheets().flatMap(String::lines).filter(rule -> rule.contains(":stale")))
                .isNotEmpty()
                .noneMatch(rule -> rule.contains("opacity"));
    }

    private static List<String> valuesOf(String properties) {
        Pattern declaration = Pattern.compile("-fx-(?:" + properties + "):\\s*([^;]+);");
        return sheets().flatMap(sheet -> declaration.matcher(sheet).results())
                .map(found -> found.group(1))
                .toList();
    }

    private static Stream<String> sheets() {
        return Theming.SHEETS.stream().map(Theming::read);
    }
}
