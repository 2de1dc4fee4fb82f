package io.ticketing.app.operations.support.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisplayProblemTest {
    @ParameterizedTest
    @CsvSource({"WAYLAND_DISPLAY, wayland-0", "XDG_SESSION_TYPE, wayland"})
    void waylandWithoutXWaylandIsToldToInstallIt(String variable, String value) {
        DisplayProblem problem = DisplayProblem.of("Linux", Map.of(variable, value, "DISPLAY", ""))
                .orElseThrow();

        assertThat(problem.sentences()).contains("Install XWayland").doesNotContain("no display");
        assertThat(problem.asWarning().orElseThrow().count(CheckStatus.WARNED)).isOne();
    }

    @Test
    void aServerHasNoDisplayAndTheDoctorDoesNotWarnAboutThat() {
        DisplayProblem problem = DisplayProblem.of("Linux", Map.of()).orElseThrow();

        assertThat(problem.sentences()).isEqualTo("The console cannot open, because there is no display.");
        assertThat(problem.asWarning()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"Linux, :0", "Windows 11, ''", "Mac OS X, ''"})
    void aWindowIsTriedWhereItMayOpen(String system, String display) {
        assertThat(DisplayProblem.of(system, Map.of("DISPLAY", display, "WAYLAND_DISPLAY", "wayland-0")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Unable to open DISPLAY, '', XAUTHORITY",
        "Unable to open DISPLAY, wayland-0, Install XWayland",
        "Unable to load glass GTK library., wayland-0, libgtk-3-0",
        "Internal Error, '', (Internal Error)"
    })
    void aRefusalOfJavaFxIsExplainedByItsCause(String message, String wayland, String expected) {
        assertThat(DisplayProblem.ofRefusal(message, Map.of("DISPLAY", ":7", "WAYLAND_DISPLAY", wayland))
                        .sentences())
                .contains(expected)
                .doesNotContain("no display");
    }
}
