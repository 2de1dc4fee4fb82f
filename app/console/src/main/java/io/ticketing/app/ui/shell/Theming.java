package io.ticketing.app.ui.shell;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import io.ticketing.app.fx.SystemLook;
import io.ticketing.app.settings.Settings.Theme;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import javafx.application.Application;
import javafx.scene.Scene;

/** The look: the base theme, our tokens for it, and our rules over both; for the window and for whatever opens over it. */
final class Theming {
    private static final String FOLDER = "/io/ticketing/resources/theme/";

    private Theming() {}

    /** Gives the program this look, and this scene our rules with every size in this many percent. On the JavaFX thread. */
    static void apply(Scene scene, Theme theme, int percent) {
        applyBase(theme);
        scene.getStylesheets().setAll(List.of(address(isDark(theme) ? "dark.css" : "light.css"), rules(percent)));
    }

    /** The base theme alone. Unless that comes before the first control is made, JavaFX reads its own theme for nothing. */
    static void applyBase(Theme theme) {
        Application.setUserAgentStylesheet(
                (isDark(theme) ? new PrimerDark() : new PrimerLight()).getUserAgentStylesheet());
    }

    /** Whether this theme is dark by now. */
    static boolean isDark(Theme theme) {
        return switch (theme) {
            case LIGHT -> false;
            case DARK -> true;
            case SYSTEM -> SystemLook.isDark();
        };
    }

    private static String rules(int percent) {
        return percent == 100 ? address("console.css") : asAddress(SizedCss.of(read("console.css"), percent));
    }

    private static String asAddress(String css) {
        return "data:text/css;base64," + Base64.getEncoder().encodeToString(css.getBytes(StandardCharsets.UTF_8));
    }

    private static String address(String name) {
        return Objects.requireNonNull(Theming.class.getResource(FOLDER + name), name)
                .toExternalForm();
    }

    private static String read(String name) {
        try (InputStream in = Objects.requireNonNull(Theming.class.getResourceAsStream(FOLDER + name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
