package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The reason why the console cannot open a window on this machine.
 *
 * @param cause a clause that can follow "because"
 * @param remedy how to get a window; empty on a machine without a desktop
 */
public record DisplayProblem(Problem cause, Optional<Problem> remedy) {
    /** The subject under which {@code ticketing doctor} reports the problem. */
    private static final String THIS_MACHINE = "this machine";

    /** Returns the problem that the environment of this process shows, before a window is tried. */
    public static Optional<DisplayProblem> ofThisProcess() {
        return of(System.getProperty("os.name"), System.getenv());
    }

    /** Windows and macOS always have a display. Elsewhere JavaFX speaks only X11, so on Wayland it needs XWayland. */
    static Optional<DisplayProblem> of(String system, Map<String, String> variables) {
        if (system.toLowerCase(Locale.ROOT).matches("(windows|mac).*") || isSet(variables, "DISPLAY")) {
            return Optional.empty();
        }
        return Optional.of(
                isWayland(variables)
                        ? with(AppProblem.of("display.wayland"), AppProblem.of("display.xwayland"))
                        : new DisplayProblem(AppProblem.of("display.none"), Optional.empty()));
    }

    /**
     * Explains why JavaFX refused to start.
     *
     * @param message the message of JavaFX's exception, which is the only thing that tells the causes apart
     */
    public static DisplayProblem ofRefusal(String message, Map<String, String> variables) {
        if (message.contains("DISPLAY")) {
            return with(
                    AppProblem.of("display.closed", variables.getOrDefault("DISPLAY", "")),
                    isWayland(variables) ? AppProblem.of("display.xwayland") : AppProblem.of("display.check"));
        }
        return message.contains("GTK")
                ? with(AppProblem.of("display.gtk"), AppProblem.of("display.gtk.install"))
                : new DisplayProblem(AppProblem.of("display.refused", message), Optional.empty());
    }

    /** Returns a warning for {@code ticketing doctor}, or empty if there is nothing to mend, as on a server. */
    public Optional<DoctorResult> asWarning() {
        CheckResult step =
                new CheckResult("display", CheckStatus.WARNED, AppProblem.of("display.console", cause), remedy);
        return remedy.map(_ -> new DoctorResult(THIS_MACHINE, List.of(step)));
    }

    /** Returns whole sentences in English: that the console cannot open, why not, and the remedy. */
    public String sentences() {
        return AppProblem.of("display.console", cause) + "."
                + remedy.map(step -> " " + step).orElse("");
    }

    private static DisplayProblem with(Problem cause, Problem remedy) {
        return new DisplayProblem(cause, Optional.of(remedy));
    }

    private static boolean isWayland(Map<String, String> variables) {
        return isSet(variables, "WAYLAND_DISPLAY") || "wayland".equals(variables.get("XDG_SESSION_TYPE"));
    }

    private static boolean isSet(Map<String, String> variables, String name) {
        return !variables.getOrDefault(name, "").isBlank();
    }
}
