package io.ticketing.app.operations.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.ProfileLink.Parsed;
import io.ticketing.protocol.Key;
import io.ticketing.shell.Shell;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProfileLinkTest {
    private static void reads(String text, ProfileLink link) {
        assertThat(ProfileLink.parse(text)).isEqualTo(new Parsed.Link(link));
    }

    @Test
    void aLinkNamesAServerOrAProfile() {
        reads(
                "ticketing://db7:5225",
                new ProfileLink("db7:5225", "", "", "off", "", false, LinkedPlace.read(Map.of(), false)));
        reads(
                "ticketing://prod-eu/",
                new ProfileLink("prod-eu", "", "", "off", "", false, LinkedPlace.read(Map.of(), false)));
        reads(
                "ticketing://[::1]:5225",
                new ProfileLink("[::1]:5225", "", "", "off", "", false, LinkedPlace.read(Map.of(), false)));
        reads(
                "ticketing://a:1,b:2",
                new ProfileLink("a:1,b:2", "", "", "off", "", false, LinkedPlace.read(Map.of(), false)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "db7:5225|''|ticketing://db7:5225?",
                "a:5225,b:5226,c:5227|''|ticketing://a:5225?nodes=b:5226,c:5227&",
                "[::1]:5225|''|ticketing://[::1]:5225?",
                "[fd00::1]:1,[fd00::2]:2|7,8|ticketing://[fd00::1]:1?nodes=%5Bfd00::2%5D:2&observer=%5Bfd00::1%5D:7,%5Bfd00::2%5D:8&",
                "[fe80::1%eth0]:5225|''|ticketing:///?nodes=%5Bfe80::1%25eth0%5D:5225&",
                "büro:1,b:2|''|ticketing:///?nodes=b%C3%BCro:1,b:2&"
            })
    void aCopiedLinkIsAValidUrlAndLeadsToTheSameNodes(String clients, String observers, String start)
            throws URISyntaxException {
        Target target = new ConnectForm(clients, observers, "").target().orElseThrow();

        String link = ProfileLink.write(target, LinkedPlace.of(Optional.empty(), Instant.EPOCH));

        assertThat(link).isEqualTo(start + "at=1970-01-01T00:00:00Z");
        assertThat(new URI(link).parseServerAuthority().toASCIIString()).isEqualTo(link);
        ProfileLink read = ((Parsed.Link) ProfileLink.parse(link)).link();
        assertThat(LinkTarget.of(read, new Profiles(List.of())).map(Target::endpoints))
                .contains(target.endpoints());
    }

    @Test
    void linksThatEarlierVersionsCopiedStillOpen() {
        reads(
                "ticketing://%5B::1%5D:5225,%5B::1%5D:5226?at=1970-01-01T00:00:00Z",
                new ProfileLink(
                        "[::1]:5225,[::1]:5226",
                        "",
                        "",
                        "off",
                        "",
                        false,
                        LinkedPlace.of(Optional.empty(), Instant.EPOCH)));
    }

    @Test
    void optionalParametersAreParsed() {
        reads(
                "ticketing://db7:5225?observer=db7:5325&name=orders%20%26%20stock&tls=system&readonly=yes",
                new ProfileLink(
                        "db7:5225",
                        "db7:5325",
                        "orders & stock",
                        "system",
                        "",
                        true,
                        LinkedPlace.read(Map.of(), false)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "http://db7:5225",
                "ticketing://",
                "ticketing:///",
                "ticketing://me:secret@db7:5225",
                "ticketing://db7:5225?nodes=me:secret@db8:5225",
                "ticketing:///?nodes=",
                "ticketing://db7:5225?token=secret",
                "ticketing://db7:5225?tls=insecure",
                "ticketing://db7:5225?production=no",
                "ticketing://db7%ZZ",
            })
    void malformedLinksAndForbiddenParametersAreRefused(String text) {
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
    void anOverlongLinkIsRefused() {
        assertThat(ProfileLink.parse("ticketing://" + "a".repeat(5_000))).isInstanceOf(Parsed.Bad.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"at=yesterday", "at=+999999999-01-01T00:00:00Z", "key="})
    void anInvalidTimeOrKeyIsRefused(String part) {
        assertThat(ProfileLink.parse("ticketing://db7?" + part)).isInstanceOf(ProfileLink.Parsed.Bad.class);
    }

    @Test
    void onlyTheLinkOfAPageNamesAnIncidentAndItHasNoValueThatEarlierVersionsWouldRefuse() {
        LinkedPlace page = LinkedPlace.ofPage(Optional.empty(), Instant.EPOCH);
        String link = ProfileLink.write("ticketing://prod", page);

        assertThat(link).isEqualTo("ticketing://prod?incident&at=1970-01-01T00:00:00Z");
        assertThat(ProfileLink.findIn("Link: " + link + "Runbook: none")).contains(link);
        assertThat(((Parsed.Link) ProfileLink.parse(link)).link().place()).isEqualTo(page);
        assertThat(((Parsed.Link) ProfileLink.parse(link.replace("incident&", "")))
                        .link()
                        .place())
                .isEqualTo(LinkedPlace.of(Optional.empty(), Instant.EPOCH));
    }

    @ParameterizedTest
    @CsvSource({"billing@[::1], client=", "customs, service="})
    void aLinkKeepsItsViewItsClientAndItsRange(String client, String parameter) {
        LinkedPlace place = new LinkedPlace(
                "timeline", Optional.empty(), client, "a&b:*", 3_600, Optional.of(Instant.EPOCH), true, false);
        String link = ProfileLink.write("ticketing://prod", place);

        assertThat(link).contains(parameter);

        assertThat(((Parsed.Link) ProfileLink.parse(link)).link().place()).isEqualTo(place);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ticketing://db7:5225",
                "ticketing://[::1]:5225/",
                "ticketing://prod/eu (Köln)",
                "ticketing:///?nodes=a:1,b:2",
                "ticketing://db7?name=$(a)+`b`~c/d!%20'\"",
                "ticketing://db7/name=a~26b"
            })
    void theSpellingForShellsFitsEveryShellAndMeansTheSame(String server) {
        LinkedPlace place = LinkedPlace.ofPage(Optional.of(Key.of("x&calc&%CD%/~*?$\"ü")), Instant.EPOCH);
        String link = ProfileLink.write(server, place);
        ProfileLink typed = ((Parsed.Link) ProfileLink.parse(server)).link();

        assertThat(Shell.ANY.canWrite(ProfileLink.forShells(link))).isTrue();
        assertThat(ProfileLink.parse(ProfileLink.forShells(link)))
                .isEqualTo(ProfileLink.parse(link))
                .isEqualTo(
                        new Parsed.Link(new ProfileLink(typed.address(), "", typed.name(), "off", "", false, place)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s",
                "  %s\t",
                "ticketing console '%s'",
                "<%s>",
                "See %s.",
                "Link: %sRunbook: none",
                "(%s)",
                "[open](%s)",
                "<%s|open>",
                "{\"link\":\"%s\"}"
            })
    void aLinkIsFoundInWhatPeoplePaste(String around) {
        String link = "ticketing://db7:5225?key=order:1&at=2026-03-02T14:02:00.250Z";

        assertThat(ProfileLink.findIn(around.formatted(link))).contains(link);
        assertThat(ProfileLink.findIn(around.formatted(ProfileLink.forShells(link))))
                .contains(ProfileLink.forShells(link));
        assertThat(ProfileLink.findIn(around.formatted(link.replace("&", "&amp;"))))
                .contains(link);
    }
}
