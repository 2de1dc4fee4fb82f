package io.ticketing.app.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.settings.ProfileLink.Parsed;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProfileLinkTest {
    private static void reads(String text, ProfileLink link) {
        assertThat(ProfileLink.parse(text)).isEqualTo(new Parsed.Link(link));
    }

    @Test
    void aLinkNamesAServerOrAProfile() {
        reads(
                "ticketing://db7:5225",
                new ProfileLink("db7:5225", "", "", "off", false, Optional.empty(), Optional.empty()));
        reads(
                "ticketing://prod-eu/",
                new ProfileLink("prod-eu", "", "", "off", false, Optional.empty(), Optional.empty()));
        reads(
                "ticketing://[::1]:5225",
                new ProfileLink("[::1]:5225", "", "", "off", false, Optional.empty(), Optional.empty()));
        reads(
                "ticketing://a:1,b:2",
                new ProfileLink("a:1,b:2", "", "", "off", false, Optional.empty(), Optional.empty()));
    }

    @Test
    void aLinkMaySayMore() {
        reads(
                "ticketing://db7:5225?observer=db7:5325&name=orders%20%26%20stock&tls=system&readonly=yes",
                new ProfileLink(
                        "db7:5225", "db7:5325", "orders & stock", "system", true, Optional.empty(), Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "http://db7:5225",
                "ticketing://",
                "ticketing:///",
                "ticketing://me:secret@db7:5225",
                "ticketing://db7:5225?token=secret",
                "ticketing://db7:5225?tls=insecure",
                "ticketing://db7:5225?production=no",
                "ticketing://db7%ZZ",
            })
    void whatIsNoLinkOrSaysTooMuchIsRefused(String text) {
        assertThat(ProfileLink.parse(text)).isInstanceOf(Parsed.Bad.class);
    }

    @Test
    void aRefusalDoesNotRepeatWhatMayBeASecret() {
        assertThat(ProfileLink.parse("ticketing://me:s3cret@db7:5225").toString())
                .doesNotContain("s3cret");
        assertThat(ProfileLink.parse("ticketing://db7:5225?token=s3cret").toString())
                .doesNotContain("s3cret");
    }

    @Test
    void anEndlessLinkIsRefused() {
        assertThat(ProfileLink.parse("ticketing://" + "a".repeat(5_000))).isInstanceOf(Parsed.Bad.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"at=yesterday", "at=+999999999-01-01T00:00:00Z", "key="})
    void aMomentOrAKeyThatIsNoneIsRefused(String part) {
        assertThat(ProfileLink.parse("ticketing://db7?" + part)).isInstanceOf(ProfileLink.Parsed.Bad.class);
    }
}
