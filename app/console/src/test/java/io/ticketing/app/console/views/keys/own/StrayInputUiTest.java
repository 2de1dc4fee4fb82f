package io.ticketing.app.console.views.keys.own;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Theming;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.testing.ConsoleFixture;
import io.ticketing.app.console.testing.LayoutFaults;
import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.Steps;
import io.ticketing.protocol.Key;
import io.ticketing.testing.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.BorderPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Sends stray clicks and keys to the bar while its rows come and go in virtual time. The test knows only what the screen
 * has shown, and checks each request against that.
 */
@Tag("window")
@ExtendWith(UiRobot.class)
class StrayInputUiTest {
    private static final int STEPS = 150;
    private static final int MOST_ROWS = 6;
    private static final long REACTION_NANOS = Duration.ofMillis(500).toNanos();
    private static final List<Integer> PAUSES_MILLIS = List.of(50, 200, 700, 700, 2_000, 5_000);

    private final UiRobot robot = new UiRobot();
    private final List<Offer> sent = new ArrayList<>();

    /** What a button says that it does, and the key that stands in its row. */
    private record Offer(String verb, String key) {}

    private record Screen(long sinceNanos, Map<Offer, Bounds> offers) {
        Optional<Offer> at(Point2D point) {
            return offers.keySet().stream()
                    .filter(offer -> offers.get(offer).contains(point))
                    .findAny();
        }
    }

    @Test
    void noRequestLeavesForAnotherKeyThanTheOneThatWasShownThere() {
        Seeds.each(2, random -> new Run(random).play());

        assertThat(sent).extracting(Offer::verb).contains("Release", "Cancel");
    }

    private final class Run {
        private final Random random;
        private long now;
        private final Steps steps = new Steps(() -> now);
        private final KeysViewModel keys = onFx(
                () -> new KeysViewModel(WindowClocks.live(() -> now), NameTable.EMPTY, Runnable::run, Runnable::run));
        private final List<Intent> intents = new ArrayList<>();
        private final OwnRequestsBar bar = onFx(() -> new OwnRequestsBar(
                new OwnRequests(keys, NameTable.EMPTY, () -> new ClockMapping(now, 0), intents::add, () -> 8),
                _ -> {}));
        /** A control of the view above the bar, which comes and goes too. */
        private final Button neighbour = onFx(() -> new Button("Neighbour"));

        private final Stage stage = onFx(this::open);
        private final List<Screen> screens = new ArrayList<>();
        private final Map<Node, Double> rowTops = new HashMap<>();
        private long lastId;
        private Point2D pointer = onFx(() -> neighbour.localToScreen(-50, -50));
        /** The button that the operator has clicked, for as long as the pointer has not moved. */
        private Optional<Offer> clicked = Optional.empty();
        /** The button to which the operator has last brought the focus. */
        private Optional<Offer> focused = Optional.empty();

        Run(Random random) {
            this.random = random;
        }

        private Stage open() {
            Theming.applyBase(Settings.Theme.LIGHT);
            Stage window = new Stage();
            window.setScene(new Scene(new BorderPane(neighbour, null, null, bar, null), 1_000, 720));
            Theming.apply(window.getScene(), Settings.Theme.LIGHT, 100);
            window.show();
            return window;
        }

        void play() {
            robot.moveTo(pointer);
            steps.reduce(new Action.TargetChosen(ConsoleFixture.TARGET, false));
            for (int step = 0; step < STEPS; step++) {
                switch (random.nextInt(12)) {
                    case 0, 1 -> ask();
                    case 2 -> answer();
                    case 3 -> robot.interact(() -> neighbour.setVisible(!neighbour.isVisible()));
                    case 4, 5, 6 -> aimAndClick();
                    case 7 -> click();
                    case 8 -> clickAgainMuchLater();
                    case 9 -> moveFocus();
                    default -> pressKey();
                }
                pause(Seeds.oneOf(random, PAUSES_MILLIS));
            }
            robot.interact(stage::close);
        }

        private void pause(int millis) {
            refresh();
            now += Duration.ofMillis(millis).toNanos();
            refresh();
        }

        private void clickAgainMuchLater() {
            aimAndClick();
            pause(5_000);
            ask();
            pause(1_000);
            pause(1_000);
            click();
        }

        private void ask() {
            if (onFx(() -> bar.lookupAll(".own-row").size()) < MOST_ROWS) {
                long id = ++lastId;
                steps.reduce(new Action.RequestStarted(
                        RequestEntry.acquire(id, Key.of("key:" + id), 600, random.nextInt(5, 60), id, now)));
                if (random.nextBoolean()) {
                    end(id, new RequestStatus.Granted(id, true));
                }
            }
        }

        private void answer() {
            request(RequestEntry::isWaiting)
                    .ifPresent(wait -> end(
                            wait.id(),
                            random.nextBoolean()
                                    ? new RequestStatus.Granted(wait.id(), true)
                                    : new RequestStatus.TimedOut()));
        }

        /** Aims at a button as it was shown a little while ago, or anywhere near the bar. */
        private void aimAndClick() {
            List<Bounds> buttons = screens.isEmpty()
                    ? List.of()
                    : screens.get(Math.max(0, screens.size() - 1 - random.nextInt(8))).offers().values().stream()
                            .sorted(Comparator.comparingDouble(Bounds::getMinY))
                            .toList();
            if (buttons.isEmpty() || random.nextInt(4) == 0) {
                pointer = onFx(() ->
                        stage.getScene().getRoot().localToScreen(random.nextInt(10, 140), random.nextInt(540, 715)));
            } else {
                Bounds button = Seeds.oneOf(random, buttons);
                pointer = new Point2D(Math.round(button.getCenterX()), Math.round(button.getCenterY()));
            }
            clicked = Optional.empty();
            robot.moveTo(pointer);
            if (random.nextBoolean()) {
                // The rows change while the hand is on its way.
                ask();
                answer();
                refresh();
            }
            click();
        }

        private void click() {
            robot.press(MouseButton.PRIMARY).release(MouseButton.PRIMARY);
            List<Offer> requests = carryOut();
            for (Offer request : requests) {
                for (int i = screens.size() - 1; i == screens.size() - 1 || isRecent(screens.get(i + 1)); i--) {
                    assertThat(screens.get(i).at(pointer)).as("what was shown").contains(request);
                }
                clicked.ifPresent(
                        first -> assertThat(request.key()).as("a second click").isEqualTo(first.key()));
                clicked = Optional.of(request);
            }
            focused = requests.stream().findFirst().or(() -> focused);
        }

        private boolean isRecent(Screen screen) {
            return now - screen.sinceNanos() < REACTION_NANOS;
        }

        private void moveFocus() {
            for (int presses = random.nextInt(1, 4); presses > 0; presses--) {
                robot.type(Seeds.oneOf(random, List.of(KeyCode.TAB, KeyCode.TAB, KeyCode.DOWN, KeyCode.UP)));
            }
            focused = onFx(
                    () -> Optional.ofNullable(stage.getScene().getFocusOwner()).flatMap(this::offerOf));
        }

        private void pressKey() {
            if (random.nextInt(4) == 0) {
                robot.type(KeyCode.SPACE, KeyCode.ENTER);
                assertThat(carryOut()).isEmpty();
            } else {
                robot.push(KeyCode.CONTROL, KeyCode.ENTER);
                carryOut()
                        .forEach(request ->
                                assertThat(focused).as("what was focused").contains(request));
            }
        }

        /** Plays the server for what the bar has asked for, and returns the requests that have left. */
        private List<Offer> carryOut() {
            List<Intent> asked = onFx(() -> List.copyOf(intents));
            robot.interact(intents::clear);
            List<Offer> requests = new ArrayList<>();
            for (Intent intent : asked) {
                switch (intent) {
                    case Intent.Release release -> requests.add(release(release));
                    case Intent.CancelAcquire(long id) -> {
                        requests.add(new Offer("Cancel", "key:" + id));
                        end(id, new RequestStatus.Cancelled());
                    }
                    case Intent.DismissLoss(long id) -> steps.reduce(new Action.LossDismissed(id));
                    default -> throw new AssertionError("No button of the bar sends " + intent);
                }
            }
            sent.addAll(requests);
            return requests;
        }

        private Offer release(Intent.Release release) {
            RequestEntry lock = steps.state()
                    .heldLock(release.key(), release.fencingToken())
                    .orElseThrow();
            long id = ++lastId;
            steps.reduce(new Action.RequestStarted(
                    RequestEntry.release(id, RequestEntry.Kind.RELEASE, lock.key(), lock.fencingToken(), "", now)
                            .withOrigin(origin -> origin.releasing(lock))));
            end(id, new RequestStatus.Released(new RequestStatus.NextHolder.Nobody()));
            return new Offer("Release", release.key().text());
        }

        private Optional<RequestEntry> request(Predicate<RequestEntry> which) {
            List<RequestEntry> found =
                    steps.state().requests().stream().filter(which).toList();
            return found.isEmpty() ? Optional.empty() : Optional.of(Seeds.oneOf(random, found));
        }

        private void end(long id, RequestStatus status) {
            steps.reduce(new Action.RequestEnded(id, status, now));
        }

        /** Draws the bar, notes what it shows, and checks that no row has moved. */
        private void refresh() {
            robot.interact(() -> {
                keys.accept(Frame.unchanged(steps.state()));
                bar.tick();
            });
            Map<Offer, Bounds> offers = new HashMap<>();
            robot.interact(() -> LayoutFaults.visibleNodes(bar).forEach(node -> {
                Bounds place = node.localToScreen(node.getLayoutBounds());
                offerOf(node).ifPresent(offer -> offers.put(offer, place));
                if (node instanceof OwnRow) {
                    assertThat(rowTops.computeIfAbsent(node, _ -> place.getMinY()))
                            .as("the place of a row")
                            .isEqualTo(place.getMinY());
                }
            }));
            screens.add(new Screen(now, offers));
        }

        private Optional<Offer> offerOf(Node node) {
            return node instanceof Button button
                            && List.of("Release", "Cancel").contains(button.getText())
                            && button.getParent().getParent().lookup(".own-key") instanceof Labeled key
                    ? Optional.of(new Offer(button.getText(), key.getText()))
                    : Optional.empty();
        }
    }
}
