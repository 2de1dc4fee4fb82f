package io.ticketing.app.process;

import java.util.Map;

/** Removes the environment variables that the jpackage launcher sets for its own use. */
final class LauncherVariables {
    /**
     * A launcher that inherits this variable assumes that it has restarted itself, and treats its arguments as JVM
     * arguments.
     */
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
