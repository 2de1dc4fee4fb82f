package io.ticketing.app.console.views.learn.classroom;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.kit.Theming;
import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.console.testing.Screenshots;
import io.ticketing.app.learn.classroom.FakeBrowser;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.Settings.Theme;
import java.net.URI;
import java.util.List;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lets a class join a real console on loopback, and takes the screenshots for the manual. */
@Tag("pictures")
class ClassUiTest extends ConsoleTestBase {
    private static final List<String> NAMES =
            List.of(("Ada Ben Cem Ada Emilia Farid Greta Hana Ivan Jürgen Kofi Lena Maximilian Noor Olga "
                            + "Pablo Quinn Rosa Sven Tariq Uma Vera Wei Xenia Yusuf Zoë Anna-Lena Bo Chiara Dmitri")
                    .split(" ", -1));

    @BeforeEach
    void start() {
        openConsole(Theme.LIGHT, 1280, 800);
    }

    private String address() {
        return robot.textOf("#class-address");
    }

    private URI startClass() {
        robot.clickOn("#rail-learn").clickOn("#learn-class").clickOn("#class-start");
        await().until(() -> address().startsWith("http://127.0.0.1:"));
        return URI.create(address());
    }

    private static void join(URI page, int learners, int acquiring) throws Exception {
        for (int number = 0; number < learners; number++) {
            FakeBrowser learner = new FakeBrowser(page, "en");
            learner.join(NAMES.get(number % NAMES.size()));
            if (number < acquiring) {
                learner.press("acquire");
            }
        }
    }

    @Test
    void aClassJoinsOnLoopbackAndIsDrawn() throws Exception {
        URI page = startClass();
        Region picture = robot.lookup("#class-picture").query();
        join(page, 30, 18);
        await().until(() -> onFx(picture::getAccessibleText).endsWith("token 1; 17 waiting"));
        Screenshots.take("learn-class", console.window);

        robot.clickOn("#class-release");
        await().until(() -> onFx(picture::getAccessibleText).endsWith("token 2; 16 waiting"));
        Screenshots.take("learn-class-released", console.window);

        join(page, 170, 100);
        await().until(() -> onFx(picture::getAccessibleText).endsWith("token 2; 116 waiting"));
        double withAddress = onFx(picture::getWidth);
        robot.clickOn("#class-show");
        await().until(() -> onFx(picture::getWidth) > withAddress);
        Screenshots.take("learn-class-full", console.window);

        robot.clickOn("#class-show");

        robot.interact(() -> {
            console.window.switchLanguage(Language.GERMAN);
            Theming.apply(console.scene, Theme.DARK, 200);
        });
        Screenshots.take("learn-class-200", console.window);
        robot.clickOn("#class-stop");
        await().until(() -> address().isEmpty());
    }
}
