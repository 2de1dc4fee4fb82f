package io.ticketing.server.config;

/**
 * The definition of one server setting in {@link ServerSettings}. The flag, variable, key and default are empty strings
 * if the setting has none.
 *
 * @param flag a flag such as "--listen", or "--limit keys" for a setting that shares its option with others
 * @param variable the name of the environment variable
 * @param key the key in the configuration file, as "section.name" if it is in a section
 * @param defaultText the default as a user would type it; a default that depends on other settings is described in the
 *     help instead
 * @param help the help text, without a final period
 */
public record Setting<T>(
        String flag, String variable, String key, SettingType<T> type, String defaultText, String help) {
    /** Returns the parsed default. Call it only for a setting that has a default. */
    T defaultValue() {
        return type.read(defaultText);
    }
}
