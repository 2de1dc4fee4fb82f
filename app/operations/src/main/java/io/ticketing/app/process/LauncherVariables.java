package io.ticketing.app.process;

import java.util.Map;

/** What the launcher that jpackage makes adds to the environment, for itself alone. */
final class LauncherVariables {
    /** A launcher that finds it believes that it has restarted itself, and takes its arguments for Java's. */
    private static final String RESTARTED = "_JPACKAGE_LAUNCHER";

    private static final String LIBRARIES = "LD_LIBRARY_PATH";

    private LauncherVariables() {}

    static void removeFrom(Map<String, String> environment) {
        if (environment.remove(RESTARTED) == null) {
            return;
        }
        String before = environment.getOrDefault(LIBRARIES, "").replaceFirst("(^|:)[^:]*/lib/app$", "");
        if (before.isEmpty()) {
            environment.remove(LIBRARIES);
        } else {
            environment.put(LIBRARIES, before);
        }
    }
}
