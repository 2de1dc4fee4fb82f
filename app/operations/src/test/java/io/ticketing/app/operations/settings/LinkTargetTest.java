package io.ticketing.app.operations.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.tls.ClientTls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LinkTargetTest {
    private static final Profiles SAVED = new Profiles(List.of(new Profile(
            "prod-eu",
            "",
            new ConnectionSettings("db7:5225", "db7:6000", "system", ConnectionSettings.DETECT),
            new ProfileMarks(ProfileMarks.Colour.NONE, true, false),
            TokenStorage.NONE,
            null,
            null)));

    private static Optional<Target> of(String address, String tls, boolean readOnly) {
        return LinkTarget.of(
                new ProfileLink(address, "", "", tls, "", readOnly, LinkedPlace.read(Map.of(), false)), SAVED);
    }

    @Test
    void aProfileNameResolvesToThatProfile() {
        assertThat(of("PROD-EU", "off", false)).hasValueSatisfying(target -> {
            assertThat(target.observerText()).isEqualTo("db7:6000");
            assertThat(target.tls()).isEqualTo(new ClientTls.SystemRoots());
        });
    }

    @Test
    void aLinkToTheAddressesOfAProfileCannotTakeItsTlsAway() {
        assertThat(of("db7:5225", "off", false)).isEqualTo(of("prod-eu", "off", false));
    }

    @Test
    void aLinkCannotGiveAnotherServerASavedName() {
        ProfileLink link = ((ProfileLink.Parsed.Link) ProfileLink.parse("ticketing://db8:5225?name=prod-eu")).link();

        assertThat(LinkTarget.of(link, SAVED)).map(Target::name).contains("prod-eu (db8:5225)");
    }

    @Test
    void aLinkMayAddReadOnly() {
        assertThat(of("prod-eu", "off", true).map(Target::safeguards)).contains(new Safeguards(false, true));
    }

    @Test
    void anUnsavedServerUsesTheSettingsInTheLink() {
        assertThat(of("[::1]:7000", "system", false)).hasValueSatisfying(target -> {
            assertThat(target.clientText()).isEqualTo("[::1]:7000");
            assertThat(target.tls()).isEqualTo(new ClientTls.SystemRoots());
        });
    }

    @Test
    void anInvalidAddressGivesNoTarget() {
        assertThat(of("a:70000", "off", false)).isEmpty();
        assertThat(of("a:0", "off", false)).isEmpty();
        assertThat(of("a b", "off", false)).isEmpty();
    }
}
