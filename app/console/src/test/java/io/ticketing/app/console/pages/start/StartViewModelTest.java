package io.ticketing.app.console.pages.start;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.pages.start.StartViewModel.Page;
import io.ticketing.app.operations.analysis.serverstatus.ServerStatus;
import io.ticketing.app.operations.analysis.serverstatus.StatusBoard;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.Layout;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.junit.jupiter.api.Test;

class StartViewModelTest {
    private final ObjectProperty<Profiles> saved = new SimpleObjectProperty<>(Profiles.NONE);

    private StartViewModel start(Settings settings) {
        saved.set(settings.profiles());
        return new StartViewModel(
                settings, saved, new StatusBoard(StartViewModelTest::statusOf, Runnable::run, InstantSource.system()));
    }

    private static ServerStatus statusOf(Profile server) {
        return server.name().startsWith("down")
                ? new ServerStatus.Unreachable(Problem.verbatim("Down."))
                : new ServerStatus.NotChecked(ServerStatus.Obstacle.TOKEN);
    }

    private static Profile server(String name) {
        return Profile.of(Target.at(new HostPort(name, 5225)).named(name), "", ProfileMarks.NONE, TokenStorage.NONE);
    }

    @Test
    void onlyTheFirstStartShowsTheIntroduction() {
        Settings closedOnce =
                Settings.DEFAULT.withLayoutChange(layout -> layout.with(new Layout.Window(0, 0, 1280, 800, false)));

        assertThat(start(Settings.DEFAULT).pageProperty().get()).isEqualTo(Page.INTRODUCTION);
        assertThat(start(closedOnce).pageProperty().get()).isEqualTo(Page.SERVERS);
        assertThat(start(Settings.DEFAULT.with(Profiles.NONE.with(server("a"))))
                        .pageProperty()
                        .get())
                .isEqualTo(Page.SERVERS);
    }

    @Test
    void theFirstSavedServerReplacesTheIntroduction() {
        StartViewModel model = start(Settings.DEFAULT);

        saved.set(Profiles.NONE.with(server("a")));

        assertThat(model.pageProperty().get()).isEqualTo(Page.SERVERS);
    }

    @Test
    void theOrderIgnoresUseButTheLastUsedServerIsSelected() {
        StartViewModel model = start(Settings.DEFAULT.with(new Profiles(List.of(
                server("test"),
                server("prod-us").usedAt(Instant.EPOCH.plusSeconds(2)),
                server("prod-eu").usedAt(Instant.EPOCH.plusSeconds(1))))));
        assertThat(model.servers()).extracting(Profile::name).containsExactly("prod-eu", "prod-us", "test");
        assertThat(model.indexToSelect(Optional.empty())).hasValue(1);
        assertThat(model.indexToSelect(Optional.of(server("test")))).hasValue(2);

        model.searchProperty().set(" US");
        assertThat(model.servers()).extracting(Profile::name).containsExactly("prod-us");
    }

    @Test
    void aServerThatCouldNotBeCheckedCountsNeitherAsCheckedNorAsTroubled() {
        StartViewModel model = start(Settings.DEFAULT.with(new Profiles(List.of(server("down"), server("locked")))));
        model.attentionOnlyProperty().set(true);
        assertThat(model.servers()).isEmpty();

        model.advance(List.of());

        assertThat(model.servers()).extracting(Profile::name).containsExactly("down");
        assertThat(model.summary()).isEqualTo("1 of 2 checked, 1 needs attention");
    }
}
