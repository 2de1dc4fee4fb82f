package io.ticketing.app.console.kit.keyboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeyNamesTest {
    private final Locale before = Locale.getDefault();

    @AfterEach
    void restoreLocale() {
        Locale.setDefault(before);
    }

    @Test
    void shortcutsUseTheKeyNamesOfTheLanguage() {
        Locale.setDefault(Locale.ENGLISH);
        assertThat(KeyNames.of(Shortcut.ofView(0))).isEqualTo("Ctrl+1");
        assertThat(Shortcut.CONFIRM.text()).isEqualTo("Ctrl+Enter");
        assertThat(Shortcut.LARGER.text()).isEqualTo("Ctrl++");

        Locale.setDefault(Locale.GERMANY);
        assertThat(Shortcut.RELEASE.text()).isEqualTo("Strg+Umschalt+L");
        assertThat(Shortcut.PAUSE.text()).isEqualTo("Leertaste");
    }
}
