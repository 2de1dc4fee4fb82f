package io.ticketing.app.console.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ShortcutsTest {
    private final Locale before = Locale.getDefault();

    @AfterEach
    void restoreLocale() {
        Locale.setDefault(before);
    }

    @Test
    void shortcutsUseTheKeyNamesOfTheLanguage() {
        Locale.setDefault(Locale.ENGLISH);
        assertThat(Shortcuts.formatViewShortcut(0)).isEqualTo("Ctrl+1");
        Locale.setDefault(Locale.GERMANY);
        assertThat(Shortcuts.formatViewShortcut(0)).isEqualTo("Strg+1");
    }
}
