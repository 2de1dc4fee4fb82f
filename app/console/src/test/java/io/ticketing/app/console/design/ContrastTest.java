package io.ticketing.app.console.design;

import static org.assertj.core.api.Assertions.assertThat;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javafx.scene.paint.Color;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that both themes meet the contrast of WCAG 2.1 AA: 4.5:1 for text and 3:1 for meaningful graphics. */
class ContrastTest {
    private static final double TEXT = 4.5;
    private static final double SIGN = 3;
    private static final List<String> BACKGROUNDS = List.of("-t-surface", "-t-raised", "-t-accent-soft");
    private static final List<String> TEXT_COLOURS =
            List.of("-t-text", "-t-muted", "-t-accent", "-t-held", "-t-waiting", "-t-expired", "-t-alarm");
    private static final Pattern TOKEN = Pattern.compile("(-[a-z0-9-]+)\\s*:\\s*([^;]+);");

    @ParameterizedTest
    @ValueSource(strings = {"light", "dark"})
    void textIsLegibleOnEveryBackground(String theme) throws IOException {
        Map<String, String> tokens = tokens(theme);
        for (String ground : BACKGROUNDS) {
            for (String word : TEXT_COLOURS) {
                assertThat(contrast(colour(tokens, word), colour(tokens, ground)))
                        .as("%s on %s in the %s theme", word, ground, theme)
                        .isGreaterThanOrEqualTo(TEXT);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"light", "dark"})
    void aLeasesBarStandsOutFromItsTrack(String theme) throws IOException {
        Map<String, String> tokens = tokens(theme);
        assertThat(contrast(colour(tokens, "-t-held"), colour(tokens, "-t-track")))
                .isGreaterThanOrEqualTo(SIGN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"light", "dark"})
    void textIsLegibleOnEverySolidColour(String theme) throws IOException {
        Map<String, String> tokens = tokens(theme);
        for (String ground : List.of("-t-alarm-solid", "-t-production")) {
            assertThat(contrast(colour(tokens, "-t-on-solid"), colour(tokens, ground)))
                    .as(ground)
                    .isGreaterThanOrEqualTo(TEXT);
        }
    }

    /** Returns the CSS color variables of the base theme, overridden by ours. */
    private static Map<String, String> tokens(String theme) throws IOException {
        String base = theme.equals("light")
                ? new PrimerLight().getUserAgentStylesheet()
                : new PrimerDark().getUserAgentStylesheet();
        Map<String, String> tokens = new HashMap<>();
        put(tokens, read(base, ContrastTest.class::getResourceAsStream));
        put(tokens, read("theme/" + theme + ".css", ContrastTest::openResource));
        return tokens;
    }

    private static InputStream openResource(String name) {
        return ContrastTest.class.getResourceAsStream("/io/ticketing/resources/" + name);
    }

    private interface Opener {
        InputStream open(String name);
    }

    private static String read(String name, Opener opener) throws IOException {
        try (InputStream in = opener.open(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void put(Map<String, String> tokens, String css) {
        Matcher matcher = TOKEN.matcher(css);
        while (matcher.find()) {
            String value = matcher.group(2).strip();
            if (value.startsWith("#") || value.startsWith("-")) {
                tokens.put(matcher.group(1), value);
            }
        }
    }

    private static Color colour(Map<String, String> tokens, String name) {
        String value = tokens.get(name);
        assertThat(value).as("the token " + name).isNotNull();
        return value.startsWith("-") ? colour(tokens, value) : Color.web(value);
    }

    private static double contrast(Color one, Color other) {
        double a = luminance(one);
        double b = luminance(other);
        return (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05);
    }

    private static double luminance(Color colour) {
        return 0.2126 * linear(colour.getRed())
                + 0.7152 * linear(colour.getGreen())
                + 0.0722 * linear(colour.getBlue());
    }

    private static double linear(double channel) {
        return channel <= 0.03928 ? channel / 12.92 : Math.pow((channel + 0.055) / 1.055, 2.4);
    }
}
