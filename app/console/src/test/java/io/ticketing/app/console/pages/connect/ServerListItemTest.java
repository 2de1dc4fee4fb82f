package io.ticketing.app.console.pages.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.protocol.HostPort;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ServerListItemTest {
    private static Profile profile(String name, String folder, int used) {
        Target target = new Target(name, new HostPort(name + ".example", 1), new HostPort(name + ".example", 2));
        return Profile.of(target, folder, ProfileMarks.NONE, TokenStorage.NONE).usedAt(Instant.ofEpochSecond(used));
    }

    /** Formats the tree as one line, with the content of each group in parentheses. */
    private static String shown(List<ServerListItem> listed) {
        return listed.stream()
                .map(one -> switch (one) {
                    case ServerListItem.Server(Profile profile) -> profile.name();
                    case ServerListItem.Recent(List<ServerListItem> content) -> "recent(" + shown(content) + ")";
                    case ServerListItem.Folder folder -> folder.name() + "(" + shown(folder.content()) + ")";
                })
                .collect(Collectors.joining(" "));
    }

    private static String shown(String search, Profile... profiles) {
        return shown(ServerListItem.of(new Profiles(List.of(profiles)), search));
    }

    @Test
    void aFewServersWithoutFoldersAreListedInTheirOrder() {
        assertThat(shown("", profile("b", "", 1), profile("a", "", 2))).isEqualTo("b a");
    }

    @Test
    void foldersAreNestedAndRecentServersComeFirst() {
        assertThat(shown(
                        "",
                        profile("n1", "prod/eu", 1),
                        profile("n2", " prod / us ", 4),
                        profile("all", "prod", 2),
                        profile("mine", "", 3),
                        profile("t", "/test/", 5)))
                .isEqualTo("recent(t n2 mine all n1) prod(eu(n1) us(n2) all) test(t) mine");
    }

    @Test
    void folderNamesAreCaseInsensitive() {
        assertThat(shown("", profile("a", "Prod", 1), profile("b", "prod", 2))).endsWith(" Prod(a b)");
    }

    @Test
    void folderDepthIsLimited() {
        assertThat(shown("", profile("x", "a/".repeat(20_000), 1))).endsWith(" a(a(a(a(a(a(a(a(x))))))))");
    }

    @Test
    void aSearchFindsByNameAddressAndFolder() {
        Profile[] all = {profile("orders", "prod", 1), profile("stock", "test", 2), profile("audit", "test", 3)};

        assertThat(shown("TEST", all)).isEqualTo("audit stock");
        assertThat(shown("orders.ex", all)).isEqualTo("orders");
        assertThat(shown("nothing", all)).isEmpty();
    }
}
