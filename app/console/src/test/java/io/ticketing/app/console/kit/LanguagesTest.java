package io.ticketing.app.console.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.Settings.Language;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class LanguagesTest {
    private static final long SEVENTEEN_SECONDS_AND_A_BIT = 17_432_000_000L;

    private final Locale before = Locale.getDefault();

    /** Initializes {@link Languages}, which captures the system locale, before any test changes the default locale. */
    @BeforeAll
    static void captureTheSystemLocale() {
        assertThat(Languages.currentLocale().getValue().getLanguage())
                .isEqualTo(Locale.getDefault().getLanguage());
    }

    @AfterEach
    void restore() {
        Locale.setDefault(before);
    }

    @Test
    void aChosenLanguageKeepsTheSystemsCountryIfItIsSpokenThere() {
        Locale austria = Locale.of("de", "AT");
        assertThat(Languages.localeOf(Language.GERMAN, austria)).isEqualTo(austria);
        assertThat(Languages.localeOf(Language.ENGLISH, austria)).isEqualTo(Locale.ENGLISH);
        assertThat(Languages.localeOf(Language.GERMAN, Locale.US)).isEqualTo(Locale.GERMANY);
        assertThat(Languages.localeOf(Language.SYSTEM, Locale.FRANCE)).isEqualTo(Locale.FRANCE);
    }

    @Test
    void anUnsupportedSystemLanguageFallsBackToEnglish() {
        Locale.setDefault(Locale.FRANCE);
        assertThat(Texts.isGerman()).isFalse();
        assertThat(Texts.forPackageOf(LanguagesTest.class).text("hello")).isEqualTo("Hello");
    }

    @Test
    void englishIsEnglishAlsoOnAGermanSystem() {
        Locale.setDefault(Locale.GERMANY);
        Texts texts = Texts.forPackageOf(LanguagesTest.class);
        assertThat(texts.text("hello")).isEqualTo("Schöne Grüße");
        Locale.setDefault(Locale.ENGLISH);
        assertThat(texts.text("hello")).isEqualTo("Hello");
    }

    @Test
    void numbersAndDurationsAreLocalizedButTokensAreNot() {
        Locale.setDefault(Locale.GERMANY);
        assertThat(Formats.count(1_204_000)).isEqualTo("1.204.000");
        assertThat(Formats.seconds(400_000_000)).isEqualTo("0,4 s");
        assertThat(Formats.duration(310_000)).isEqualTo("0,31 ms");
        assertThat(Formats.timeOfDay(SEVENTEEN_SECONDS_AND_A_BIT / 1_000_000)).endsWith(":17,432");
        assertThat(Formats.unsigned(-2)).isEqualTo("18446744073709551614");
        Locale.setDefault(Locale.ENGLISH);
        assertThat(Formats.count(1_204_000)).isEqualTo("1,204,000");
        assertThat(Formats.timeOfDay(SEVENTEEN_SECONDS_AND_A_BIT / 1_000_000)).endsWith(":17.432");
        assertThat(Formats.unsigned(-2)).isEqualTo("18446744073709551614");
    }
}
