package io.ticketing.app.console.pages.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.settings.ConnectionSettings;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.TokenStorage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what the form shows when the user types the address of a saved server. */
class ShownServerTest {
    private static final ProfileMarks PRODUCTION = new ProfileMarks(ProfileMarks.Colour.RED, true, false);
    private static final Profile CLUSTER = new Profile(
            "prod-eu",
            "prod",
            new ConnectionSettings("a:1, b:1, c:1", "a:9, b:9, c:9", "system", "0.4"),
            PRODUCTION,
            TokenStorage.KEY_RING,
            null,
            null);
    private static final Profile NODE = new Profile(
            "b:1",
            "prod",
            new ConnectionSettings("b:1", "b:9", "system", "0.4"),
            PRODUCTION,
            TokenStorage.KEY_RING,
            null,
            null);
    private static final Profiles SAVED = new Profiles(List.of(CLUSTER, server("stock", "s:1", "off")));

    private final ShownServer shown = new ShownServer();

    private static Profile server(String name, String client, String tls) {
        return new Profile(
                name,
                "",
                new ConnectionSettings(client, "", tls, ConnectionSettings.DETECT),
                ProfileMarks.NONE,
                TokenStorage.NONE,
                null,
                null);
    }

    @Test
    void aSavedAddressFillsInAllFields() {
        assertThat(shown.recognize(server("mine", "a:1, b:1, c:1", "off"), SAVED))
                .contains(CLUSTER);
    }

    @Test
    void oneNodesAddressFillsInTheSettingsOfItsCluster() {
        assertThat(shown.recognize(server("", "b:1", "off"), SAVED)).contains(NODE);
        assertThat(shown.isAsRecognized(NODE)).isTrue();
    }

    @Test
    void filledInFieldsCanBeEdited() {
        shown.recognize(server("", "b:1", "off"), SAVED);
        Profile changed = server("", "b:1", "insecure");

        assertThat(shown.recognize(changed, SAVED)).isEmpty();
        assertThat(shown.isAsRecognized(changed)).isFalse();
    }

    @Test
    void anotherAddressClearsFilledInFieldsAndKeepsTypedOnes() {
        shown.recognize(server("", "b:1", "off"), SAVED);
        shown.tokens().clientProperty().set("secret");
        Profile now = new Profile(
                "",
                "prod",
                new ConnectionSettings("d:1", "b:9", "insecure", "0.4"),
                PRODUCTION,
                TokenStorage.KEY_RING,
                null,
                null);

        assertThat(shown.recognize(now, SAVED)).contains(server("", "d:1", "insecure"));
        assertThat(shown.tokens().take()).isEqualTo(Tokens.NONE);
    }

    @Test
    void anUnknownAddressClearsNothing() {
        shown.tokens().clientProperty().set("secret");

        assertThat(shown.recognize(server("mine", "d:1", "system"), SAVED)).isEmpty();
        assertThat(shown.recognize(server("mine", "d:", "system"), SAVED)).isEmpty();
        assertThat(shown.tokens().take()).isEqualTo(Tokens.of("secret", ""));
    }

    @Test
    void theSelectedServersNodesCanBeChanged() {
        shown.select(CLUSTER);

        assertThat(shown.recognize(server("prod-eu", "a:1, b:1", "system"), SAVED))
                .isEmpty();
        assertThat(shown.recognize(server("prod-eu", "a:1, b:1, d:1", "system"), SAVED))
                .isEmpty();
        assertThat(shown.edited()).isEqualTo(CLUSTER.client());
    }

    @Test
    void theAddressOfAnotherSavedServerSwitchesToThatServer() {
        shown.select(CLUSTER);

        assertThat(shown.recognize(server("prod-eu", "s:1", "system"), SAVED)).contains(server("stock", "s:1", "off"));
        assertThat(shown.edited()).isEmpty();
    }

    @Test
    void aNewAddressDoesNotKeepTheObserverPortOfTheSelectedServer() {
        shown.select(observedAt("db7:5225", "db7:7000"));

        assertThat(shown.recognize(observedAt("db8:5225", "db7:7000"), SAVED)).contains(observedAt("db8:5225", ""));
    }

    @Test
    void aNewAddressDoesNotKeepThePortThatWasTypedForTheLastConnection() {
        shown.saved(observedAt("db7:5225", "db7:7000"));

        assertThat(shown.recognize(observedAt("db7:6225", "7000"), SAVED)).contains(observedAt("db7:6225", ""));
    }

    @Test
    void anObserverPortThatWasTypedForTheNewAddressStays() {
        shown.select(observedAt("db7:5225", "db7:7000"));

        assertThat(shown.recognize(observedAt("db8:5225", "db8:7000"), SAVED)).isEmpty();
    }

    private static Profile observedAt(String client, String observer) {
        return new Profile(
                "",
                "",
                new ConnectionSettings(client, observer, "off", ConnectionSettings.DETECT),
                ProfileMarks.NONE,
                TokenStorage.NONE,
                null,
                null);
    }
}
