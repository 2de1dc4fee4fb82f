package io.ticketing.app.operations.platform.process;

import java.nio.charset.Charset;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Pattern;

/** Undoes what the launchers did to the environment, so that a child process gets the caller's variables. */
public final class LauncherVariables {
    /**
     * A launcher that inherits this variable assumes that it has restarted itself, and treats its arguments as JVM
     * arguments.
     */
    private static final String RESTARTED = "_JPACKAGE_LAUNCHER";

    private static final String LIBRARIES = "LD_LIBRARY_PATH";

    /**
     * The launcher scripts put the variables that their shell may drop into this one, in Base64. Each entry ends with a
     * NUL.
     */
    private static final String DROPPED = "_TICKETING_DROPPED";

    /** The scripts cut the list off here, so that it stays within Linux's limit for one variable. */
    private static final int MAX_SAVED_BYTES = 90_000;

    private static final Pattern COMPLETE_ENTRY = Pattern.compile("(?<![^\0])([^=\0]+)=([^\0]*)\0");

    private LauncherVariables() {}

    static void undoIn(Map<String, String> environment) {
        restoreDropped(environment);
        removeThoseOfJpackage(environment);
    }

    /** Returns whether the launcher's shell has dropped more variables than the launcher could save. */
    public static boolean areIncomplete(Map<String, String> environment) {
        byte[] saved = saved(environment);
        // Bash drops none, and then the first one is still there.
        return saved.length >= MAX_SAVED_BYTES
                && !environment.containsKey(text(saved).split("=", 2)[0]);
    }

    private static void restoreDropped(Map<String, String> environment) {
        COMPLETE_ENTRY
                .matcher(text(saved(environment)))
                .results()
                .forEach(entry -> environment.putIfAbsent(entry.group(1), entry.group(2)));
        environment.remove(DROPPED);
    }

    private static byte[] saved(Map<String, String> environment) {
        try {
            return Base64.getMimeDecoder().decode(environment.getOrDefault(DROPPED, ""));
        } catch (IllegalArgumentException notFromALauncher) {
            return new byte[0];
        }
    }

    private static String text(byte[] bytes) {
        return new String(bytes, Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8")));
    }

    private static void removeThoseOfJpackage(Map<String, String> environment) {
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
