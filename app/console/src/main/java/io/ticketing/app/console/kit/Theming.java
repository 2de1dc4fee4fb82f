package io.ticketing.app.console.kit;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import io.ticketing.app.console.fx.SystemTheme;
import io.ticketing.app.operations.settings.Settings.Theme;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javafx.application.Application;
import javafx.scene.Scene;

/**
 * Applies the theme to a window and to everything that opens over it. A theme consists of the AtlantaFX base theme, our
 * CSS color variables for it, and our own rules on top.
 */
public final class Theming {
    private static final String FOLDER = "/io/ticketing/resources/theme/";

    /** The shared controls come first, so that the rules of a view win over them. */
    static final List<String> SHEETS = List.of(
            "controls.css",
            "window.css",
            "forms.css",
            "findings.css",
            "overview.css",
            "keys.css",
            "contention.css",
            "timeline.css",
            "events.css",
            "cluster.css",
            "learn.css",
            "puzzle.css");

    private Theming() {}

    /**
     * Sets the application's base theme, and gives the scene our stylesheets with all sizes scaled to the given
     * percentage. Call it on the JavaFX thread.
     */
    public static void apply(Scene scene, Theme theme, int percent) {
        applyBase(theme);
        scene.getStylesheets()
                .setAll(Stream.concat(Stream.of(address(isDark(theme) ? "dark.css" : "light.css")), rules(percent))
                        .toList());
    }

    /**
     * Sets only the base theme. Call it before the first control is created, or JavaFX wastes time loading its default
     * theme.
     */
    public static void applyBase(Theme theme) {
        Fonts.load();
        MissingLetters.install();
        Application.setUserAgentStylesheet(
                (isDark(theme) ? new PrimerDark() : new PrimerLight()).getUserAgentStylesheet());
    }

    /** Returns whether the theme is currently dark. */
    public static boolean isDark(Theme theme) {
        return switch (theme) {
            case LIGHT -> false;
            case DARK -> true;
            case SYSTEM -> SystemTheme.isDark();
        };
    }

    private static Stream<String> rules(int percent) {
        return SHEETS.stream()
                .map(name -> percent == 100 ? address(name) : asAddress(CssScaler.of(read(name), percent)));
    }

    private static String asAddress(String css) {
        return "data:text/css;base64," + Base64.getEncoder().encodeToString(css.getBytes(StandardCharsets.UTF_8));
    }

    private static String address(String name) {
        return Objects.requireNonNull(Theming.class.getResource(FOLDER + name), name)
                .toExternalForm();
    }

    static String read(String name) {
        try (InputStream in = Objects.requireNonNull(Theming.class.getResourceAsStream(FOLDER + name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
