package io.ticketing.app.console.shell;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.Links;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.ShownRows;
import io.ticketing.app.console.testing.ShownTexts;
import io.ticketing.app.console.views.keys.KeyFilter;
import io.ticketing.app.drills.demo.Story;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.statistics.blocking.Blocker;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.settings.Settings.Theme;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Slider;
import javafx.scene.control.TextField;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Asks every view for the culprit, the counts and the ages: of a scripted hang, whose truth is known, and of each story of the demo. */
@Tag("window")
class SameStoryUiTest extends ConsoleTestBase {
    private static final String KEY = "ledger";
    private static final String CULPRIT = "10.0.3.1";
    private static final List<String> VICTIMS = List.of("10.0.3.8", "10.0.3.9", "10.0.3.10");
    private static final int SECONDS_APART = 10;
    private static final int ELECTION_SECONDS = 1;

    /** Views round to seconds, and the analysis runs once a second. */
    private static final Offset<Double> A_MOMENT = within(1.9);

    @TempDir
    private static Path stories;

    private static boolean areStoriesRecorded;

    private ConsoleWindow window;
    private double heldSeconds;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyViewTellsTheSameStory(boolean hasFailover) throws IOException {
        show(play(hasFailover));
        double lostInTheFailover = hasFailover ? VICTIMS.size() * ELECTION_SECONDS : 0;
        double waitedSeconds = ages().stream().mapToDouble(age -> age).sum() - lostInTheFailover;

        in("overview", () -> assertOverview(waitedSeconds));
        in("keys", this::assertKeys);
        at(new Subject.OfKey(Key.of(KEY)), this::assertDetails);
        in("blockers", () -> assertBlockers(waitedSeconds));
        at(new Subject.OfPattern(new KeyPattern(KEY)), () -> assertPatterns(waitedSeconds));
        in("clients", () -> assertClients(waitedSeconds));
        in("timeline", this::assertTimeline);
        in("events", this::assertEvents);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void allViewsAgreeAtOneMomentOfEachStoryOfTheDemo(Story story) throws Exception {
        if (!areStoriesRecorded) {
            areStoriesRecorded = true;
            RecordedStories.recordAll(stories);
        }
        show(RecordedStories.fileOf(story, stories));
        try (Recording recording = Recording.open(RecordedStories.fileOf(story, stories))) {
            // Statistics are dated by the last update, which a message of another kind may follow.
            long nearEndNanos = recording.endNanos() - 500_000_000L;
            await().until(() -> window.insights().newest().statisticsNanos() >= nearEndNanos);
        }
        InsightSnapshot moment = window.insights().newest();
        // The everyday story has trouble only now and then, and an alarm is no finding of the checks.
        if (story != Story.EVERYDAY && story != Story.THRESHOLD) {
            assertThat(moment.diagnosis().active()).isNotEmpty();
        }

        for (Blocker blocker : moment.blockers().worst().stream().limit(3).toList()) {
            assertOneValueEach(blocker, moment);
        }
        for (Finding finding : moment.diagnosis().active().stream().limit(3).toList()) {
            assertOneValueEach(finding, moment);
        }
    }

    private void assertOneValueEach(Blocker blocker, InsightSnapshot moment) {
        Key key = blocker.keys().getFirst().key();
        Map<String, String> inKeys = rowOf(key);
        Map<String, String> inBlockers = once(
                "blockers",
                () -> assertThat(ShownRows.of(window, "blockers-table"))
                        .filteredOn(row -> String.valueOf(row.get("KEYS")).startsWith(key.text())
                                || String.valueOf(row.get("WHO")).equals(key.text()))
                        .isNotEmpty()
                        .actual()
                        .getFirst());
        if (blocker.keys().size() == 1) {
            assertThat(inBlockers.get("DIRECT")).as("waiters of %s", key).isEqualTo(inKeys.get("WAITERS"));
        }
        if (blocker.convoy().isPresent()) {
            return;
        }
        assertThat(inBlockers.get("HELD")).as("age of %s", key).isEqualTo(inKeys.get("SINCE"));
        String host = blocker.client().host();
        at(
                new Subject.OfAddress(host),
                () -> assertThat(ShownRows.of(window, "client-locks"))
                        .anySatisfy(row -> assertThat(row)
                                .containsEntry("LOCK_KEY", key.text())
                                .containsEntry("LOCK_ROLE", "holds")
                                .containsEntry("LOCK_AGE", inKeys.get("SINCE"))
                                .containsEntry("WAITING", inKeys.get("WAITERS"))));
        long ofHostNanos = moment.clients().stream()
                .filter(client -> client.host().equals(host))
                .mapToLong(client -> client.balance().recent().get(Item.CAUSED_NANOS))
                .sum();
        assertThat(ShownRows.figures(window, "client-figures"))
                .containsEntry("Wait caused", Formats.duration(ofHostNanos));
        assertThat(blocker.causedNanos() / 1e9)
                .as("a holder causes no more than its host")
                .isLessThanOrEqualTo(ofHostNanos / 1e9 + blocker.waiting() * A_MOMENT.value);
    }

    private void assertOneValueEach(Finding finding, InsightSnapshot moment) {
        String title = new FindingFormatter(NameTable.EMPTY, new ClockMapping(0, 0)).title(finding);
        Map<String, String> card = once(
                "overview",
                () -> ShownRows.figures(
                        assertThat(onFx(() -> List.copyOf(window.lookupAll("#findings-standing .finding-card"))))
                                .filteredOn(node -> ShownTexts.of(node).contains(title))
                                .isNotEmpty()
                                .actual()
                                .getFirst(),
                        "finding-figures"));
        if (finding.isPaused()
                || finding.keys().isEmpty()
                || moment.diagnosis().active().stream()
                                .filter(other -> other.kind() == finding.kind())
                                .count()
                        > 1) {
            return;
        }
        Key key = finding.keys().getFirst();
        at(new Subject.OfKey(key), () -> assertThat(text("#details-finding")).contains(title));
        if (card.containsKey("Held for") && finding.keys().size() == 1) {
            Map<String, String> inKeys = rowOf(key);
            assertThat(card)
                    .containsEntry("Held for", inKeys.get("SINCE"))
                    .containsEntry("Lease left", inKeys.get("REMAINING"));
        }
        if (card.containsKey("Waiting")) {
            int inBlockers = moment.blockers().worst().stream()
                    .filter(blocker -> blocker.keys().stream()
                            .anyMatch(blocked -> moment.diagnosis()
                                    .about(new Subject.OfKey(blocked.key()))
                                    .equals(Optional.of(finding))))
                    .mapToInt(Blocker::waiting)
                    .sum();
            assertThat(card).as(title).containsEntry("Waiting", Formats.count(inBlockers));
        }
    }

    /** Returns a key's row in Keys, after checking that its details say the same. */
    private Map<String, String> rowOf(Key key) {
        robot.interact(() -> {
            window.keys().filterProperty().set(KeyFilter.ofKeys(Stream.of(key)));
            window.keys().reveal(key);
        });
        return once("keys", () -> {
            Map<String, String> row = row("keys-table", "KEY", key.text());
            Map<String, String> figures = ShownRows.figures(window, "details-figures");
            assertThat(figures)
                    .containsEntry("Held for", row.get("SINCE"))
                    .containsEntry("Waiting", row.get("WAITERS"));
            assertThat(text(".holder-facts")).contains(row.get("REMAINING"));
            if (text("#ungranted").contains("Failed")) {
                assertThat(figures.get("Failed")).isNotEqualTo("0");
            }
            return row;
        });
    }

    private <T> T once(String view, Supplier<T> reading) {
        List<T> read = new CopyOnWriteArrayList<>();
        in(view, () -> read.add(reading.get()));
        return read.getLast();
    }

    private Path play(boolean hasFailover) throws IOException {
        Scene scene = Scene.ofCluster().recorded();
        Actor hanging = scene.usuallyHeld(KEY, 0.1);
        scene.clients(3).forEach(node -> node.waiting(3_000).leasing(3_000).take("primary"));
        scene.clients(3).forEach(worker -> worker.repeat("report", 10, 0.01));
        scene.run(120);
        hanging.take(KEY);
        scene.run(SECONDS_APART);
        scene.times(VICTIMS.size(), SECONDS_APART, _ -> scene.queue(1, KEY));
        scene.run(20);
        heldSeconds = 60;
        if (hasFailover) {
            scene.failOver(ELECTION_SECONDS);
            scene.run(30);
            heldSeconds += 30;
        }
        Path file = folder.resolve("hang.rec");
        scene.record(file);
        return file;
    }

    /** Returns the true ages of the waits, the longest first. */
    private List<Double> ages() {
        return IntStream.rangeClosed(1, VICTIMS.size())
                .mapToObj(victim -> heldSeconds - victim * SECONDS_APART)
                .toList();
    }

    private void show(Path recording) {
        openConsole(Theme.LIGHT, 1_280, 800);
        robot.interact(() -> console.recordings.open(recording));
        await().until(() -> robot.lookup("#replay-slider").tryQuery().isPresent());
        Slider slider = robot.lookup("#replay-slider").query();
        window = (ConsoleWindow) slider.getScene().getRoot();
        robot.interact(() -> slider.setValue(slider.getMax()));
    }

    private void assertOverview(double waitedSeconds) {
        // The total of the waits is among the card's details.
        onFx(() -> {
            if (window.lookup(".finding-card .finding-details") == null
                    && window.lookup(".finding-card #finding-open") instanceof ButtonBase link) {
                link.fire();
            }
            return null;
        });
        Map<String, String> figures = ShownRows.figures(window, "finding-figures");
        assertThat(text(".finding-card")).contains("Hanging holder", CULPRIT, KEY);
        assertThat(text("#overview-sentence")).startsWith("3 requests are waiting because of " + KEY);
        assertThat(figures).containsEntry("Waiting", "3");
        assertThat(seconds(figures.get("Held for"))).isCloseTo(heldSeconds, A_MOMENT);
        assertTotal(figures.get("Waited in total"), waitedSeconds);
    }

    private void assertKeys() {
        Map<String, String> row = row("keys-table", "KEY", KEY);
        assertThat(row).containsEntry("WAITERS", "3");
        assertThat(row.get("ADDRESS")).startsWith(CULPRIT);
        assertThat(seconds(row.get("SINCE"))).isCloseTo(heldSeconds, A_MOMENT);
        assertThat(seconds(row.get("LONGEST_WAIT"))).isCloseTo(ages().getFirst(), A_MOMENT);
        assertThat(onFx(() -> window.lookupAll("#keys-table .finding-warning")))
                .filteredOn(Node::isVisible)
                .hasSize(1);
    }

    private void assertDetails() {
        Map<String, String> figures = ShownRows.figures(window, "details-figures");
        assertThat(text("#details-finding")).contains("Hanging holder", CULPRIT);
        assertThat(figures).containsEntry("Waiting", "3");
        assertThat(seconds(figures.get("Held for"))).isCloseTo(heldSeconds, A_MOMENT);
    }

    private void assertBlockers(double waitedSeconds) {
        List<Map<String, String>> rows = ShownRows.of(window, "blockers-table");
        assertThat(rows)
                .extracting(row -> row.get("STATE"))
                .containsOnlyOnce("Hanging holder")
                .startsWith("Hanging holder");
        assertThat(rows.getFirst()).containsEntry("KEYS", KEY).containsEntry("DIRECT", "3");
        assertThat(rows.getFirst().get("WHO")).startsWith(CULPRIT);
        assertThat(seconds(rows.getFirst().get("HELD"))).isCloseTo(heldSeconds, A_MOMENT);
        assertTotal(rows.getFirst().get("CAUSED"), waitedSeconds);
    }

    private void assertPatterns(double waitedSeconds) {
        assertThat(ShownRows.of(window, "patterns-table"))
                .extracting(row -> row.get("PATTERN"))
                .startsWith(KEY);
        assertThat(row("patterns-table", "PATTERN", KEY)).containsEntry("VERDICT", "A hold is overdue");
        assertTotal(row("patterns-table", "PATTERN", KEY).get("WAITED"), waitedSeconds);
        assertThat(text("#pattern-finding")).contains("Hanging holder", CULPRIT);
        Map<String, String> key = row("contention-table", "SUBJECT", KEY);
        assertThat(key).containsEntry("WAITING", "3");
        assertThat(seconds(key.get("LONGEST"))).isCloseTo(ages().getFirst(), A_MOMENT);
    }

    private void assertClients(double waitedSeconds) {
        assertThat(ShownRows.of(window, "clients-table"))
                .extracting(row -> row.get("address"))
                .startsWith(CULPRIT);
        assertTotal(row("clients-table", "address", CULPRIT).get("CAUSED"), waitedSeconds);
        assertThat(text("#client-finding")).contains("Hanging holder", KEY);
    }

    private void assertTimeline() {
        assertThat(onFx(() -> ((TextField) window.lookup("#timeline-subject")).getText()))
                .isEqualTo(KEY);
        List<String> bars = ShownRows.openWaitsInTimeline(window);
        assertVictims(bars.stream(), bars.stream());
    }

    private void assertEvents() {
        robot.interact(() -> ((TextField) window.lookup(".text-field")).setText(KEY + " waiting"));
        List<Map<String, String>> rows = ShownRows.of(window, "events-table").stream()
                .filter(row -> "waiting".equals(row.get("outcome")))
                .toList();
        assertVictims(rows.stream().map(row -> row.get("client")), rows.stream().map(row -> row.get("waited")));
    }

    private void assertVictims(Stream<String> addresses, Stream<String> waits) {
        assertThat(addresses.map(address -> address.split("[: ]", -1)[0])).containsExactlyInAnyOrderElementsOf(VICTIMS);
        assertThat(waits.map(ShownRows::seconds).sorted(Comparator.reverseOrder()))
                .zipSatisfy(ages(), (shown, truth) -> assertThat(shown).isCloseTo(truth, A_MOMENT));
    }

    private static void assertTotal(String shown, double waitedSeconds) {
        assertThat(seconds(shown)).isCloseTo(waitedSeconds, within(VICTIMS.size() * A_MOMENT.value));
    }

    private static double seconds(String shown) {
        return ShownRows.seconds(String.valueOf(shown));
    }

    private Map<String, String> row(String table, String column, String text) {
        return assertThat(ShownRows.of(window, table))
                .filteredOn(row -> text.equals(row.get(column)))
                .singleElement()
                .actual();
    }

    private String text(String selector) {
        return onFx(() -> Stream.ofNullable(window.lookup(selector))
                .flatMap(node -> ShownTexts.of(node).stream())
                .collect(Collectors.joining(" ")));
    }

    private void in(String view, Runnable assertion) {
        robot.interact(() -> window.open(view));
        await(view).untilAsserted(assertion::run);
    }

    private void at(Subject subject, Runnable assertion) {
        robot.interact(() -> Links.open(window, subject));
        await(subject.toString()).untilAsserted(assertion::run);
    }
}
