package io.ticketing.app.process;

import java.nio.charset.Charset;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Pattern;

/** Undoes what the launchers did to the environment, so that a child process gets the caller's variables. */
final class LauncherVariables {
    /**
     * A launcher that inherits this variable assumes that it has restarted itself, and treats its arguments as JVM
     * arguments.
     */
    private static final String RESTARTED = "_JPACKAGE_LAUNCHER";

    private static final String LIBRARIES = "LD_LIBRARY_PATH";

    /**
     * The launcher scripts put the variables that their shell may drop into this one, in Base64. Each entry ends with a
     * NUL. The scripts cut the list short before it exceeds Linux's limit for one variable.
     */
    private static final String DROPPED = "_TICKETING_DROPPED";

    private static final Pattern COMPLETE_ENTRY = Pattern.compile("(?<![^\0])([^=\0]+)=([^\0]*)\0");

    private LauncherVariables() {}

    static void undoIn(Map<String, String> environment) {
        restoreDropped(environment);
        removeThoseOfJpackage(environment);
    }

    private static void restoreDropped(Map<String, String> environment) {
        String encoded = environment.remove(DROPPED);
        if (encoded != null) {
            Charset charset = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
            COMPLETE_ENTRY
                    .matcher(new String(Base64.getMimeDecoder().decode(encoded), charset))
                    .results()
                    .forEach(entry -> environment.putIfAbsent(entry.group(1), entry.group(2)));
        }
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
