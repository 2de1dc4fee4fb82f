package io.ticketing.app.operations.platform.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LauncherVariablesTest {
    private static Map<String, String> childEnvironment(Map<String, String> ours) {
        Map<String, String> environment = new HashMap<>(ours);
        LauncherVariables.undoIn(environment);
        return environment;
    }

    @Test
    void aListThatWasCutShortMattersOnlyIfTheShellDropsVariables() {
        String value = "x".repeat(90_000);
        String saved = Base64.getEncoder().encodeToString(("a.b=" + value).getBytes(StandardCharsets.UTF_8));
        Map<String, String> afterDash = Map.of("_TICKETING_DROPPED", saved);
        Map<String, String> afterBash = Map.of("_TICKETING_DROPPED", saved, "a.b", value);

        assertThat(LauncherVariables.areIncomplete(afterDash)).isTrue();
        assertThat(LauncherVariables.areIncomplete(afterBash)).isFalse();
    }

    @Test
    void aListThatIsNotBase64IsIgnored() {
        assertThat(childEnvironment(Map.of("_TICKETING_DROPPED", "x"))).isEmpty();
    }

    @Test
    void droppedVariablesAreRestoredExceptOneThatWasCutShort() {
        String dropped = Base64.getEncoder().encodeToString("a.b=c=\n\0d-e=\0f.g=cu".getBytes(StandardCharsets.UTF_8));

        assertThat(childEnvironment(Map.of("_TICKETING_DROPPED", dropped))).isEqualTo(Map.of("a.b", "c=\n", "d-e", ""));
    }

    @Test
    void theOriginalLibraryPathIsRestored() {
        assertThat(childEnvironment(Map.of("_JPACKAGE_LAUNCHER", "1", "LD_LIBRARY_PATH", ":/t/lib/app")))
                .isEmpty();
        assertThat(childEnvironment(Map.of("_JPACKAGE_LAUNCHER", "1", "LD_LIBRARY_PATH", "/own:/t/lib/app")))
                .isEqualTo(Map.of("LD_LIBRARY_PATH", "/own"));
    }

    @Test
    void withoutALauncherTheLibraryPathIsUnchanged() {
        Map<String, String> own = Map.of("LD_LIBRARY_PATH", "/own/lib/app");

        assertThat(childEnvironment(own)).isEqualTo(own);
    }
}
