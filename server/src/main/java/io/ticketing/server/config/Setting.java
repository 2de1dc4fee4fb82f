package io.ticketing.server.config;

/**
 * One row of {@link ServerSettings}. A text is empty where the setting has no such thing.
 *
 * @param flag such as "--listen", or "--limit keys" for one that shares its option with others
 * @param variable of the environment
 * @param key in the file, with a dot after its section
 * @param byDefault as people would write it; a default that follows from other settings is told by the help
 * @param help a sentence without its full stop
 */
public record Setting<T>(String flag, String variable, String key, SettingType<T> type, String byDefault, String help) {
    /** Its value where nobody names it; only for a setting that has a default. */
    T defaultValue() {
        return type.read(byDefault);
    }
}
