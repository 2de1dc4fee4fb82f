package io.ticketing.app.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ShortcutsTest {
    private final Locale before = Locale.getDefault();

    @AfterEach
    void speakAsBefore() {
        Locale.setDefault(before);
    }

    @Test
    void theyAreWrittenAsOnTheKeyboardsOfTheLanguage() {
        Locale.setDefault(Locale.ENGLISH);
        assertThat(Shortcuts.ofView(0)).isEqualTo("Ctrl+1");
        Locale.setDefault(Locale.GERMANY);
        assertThat(Shortcuts.ofView(0)).isEqualTo("Strg+1");
    }
}
