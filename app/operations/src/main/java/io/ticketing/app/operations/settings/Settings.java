package io.ticketing.app.operations.settings;

import io.ticketing.app.operations.connection.Target;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The settings that the console keeps between starts. Instances are immutable and contain no secrets.
 *
 * <p>The settings file stores the components by name, so they must not be renamed.
 *
 * @param version always {@link #VERSION}; the given value is ignored
 * @param profiles the saved servers
 * @param theme the light, dark or system theme
 * @param layout the layout for servers whose profile has none of its own
 * @param comfort the language, the zoom level and the animation setting
 * @param alarms the thresholds that raise alarms
 * @param names where the service and host names for each server's keys and clients come from
 */
public record Settings(
        int version,
        Profiles profiles,
        Theme theme,
        Layout layout,
        DisplaySettings comfort,
        AlarmSettings alarms,
        List<NameSource> names) {
    /** The version of the files that are written. {@link Migrations} describes what each version changed. */
    public static final int VERSION = 5;
    /** The default settings. */
    public static final Settings DEFAULT = new Settings(
            VERSION,
            Profiles.NONE,
            Theme.SYSTEM,
            Layout.DEFAULT,
            DisplaySettings.DEFAULT,
            AlarmSettings.DEFAULT,
            List.of());

    /** The language of the console. */
    public enum Language {
        /** The system's language if there is a translation for it, and otherwise English. */
        SYSTEM,
        ENGLISH,
        GERMAN
    }

    /** Whether the console shows animations. */
    public enum Motion {
        /** The console follows the system's setting. */
        SYSTEM,
        FULL,
        REDUCED
    }

    /**
     * The language and accessibility settings.
     *
     * @param language the language of all displayed text
     * @param percent the zoom level, which is one of {@link #PERCENTS}
     * @param motion whether animations are shown
     */
    public record DisplaySettings(Language language, int percent, Motion motion) {
        /** The zoom level that the interface was designed for. */
        public static final int DEFAULT_PERCENT = 100;
        /** The available zoom levels. */
        public static final List<Integer> PERCENTS = List.of(90, DEFAULT_PERCENT, 110, 125, 150, 175, 200);
        /** The default settings. */
        public static final DisplaySettings DEFAULT =
                new DisplaySettings(Language.SYSTEM, DEFAULT_PERCENT, Motion.SYSTEM);

        /** Applies defaults for the values that are missing or invalid in the file. */
        @SuppressWarnings("ConstantValue")
        public DisplaySettings {
            language = language == null ? Language.SYSTEM : language;
            percent = PERCENTS.contains(percent) ? percent : DEFAULT_PERCENT;
            motion = motion == null ? Motion.SYSTEM : motion;
        }

        public DisplaySettings with(Language next) {
            return new DisplaySettings(next, percent, motion);
        }

        /** Returns a copy with another zoom level. */
        public DisplaySettings with(int nextPercent) {
            return new DisplaySettings(language, nextPercent, motion);
        }

        public DisplaySettings with(Motion next) {
            return new DisplaySettings(language, percent, next);
        }
    }

    /** The colour theme. */
    public enum Theme {
        /** The console follows the system's current light or dark mode. */
        SYSTEM,
        LIGHT,
        DARK
    }

    /** Applies defaults for the values that are missing in a hand-edited file. */
    @SuppressWarnings("ConstantValue")
    public Settings {
        version = VERSION;
        profiles = profiles == null ? Profiles.NONE : profiles;
        theme = theme == null ? Theme.SYSTEM : theme;
        layout = layout == null ? Layout.DEFAULT : layout;
        comfort = comfort == null ? DisplaySettings.DEFAULT : comfort;
        alarms = alarms == null ? AlarmSettings.DEFAULT : alarms;
        names = names == null
                ? List.of()
                : names.stream().filter(Objects::nonNull).toList();
    }

    public Settings with(Profiles next) {
        return new Settings(version, next, theme, layout, comfort, alarms, names);
    }

    /** Returns this server's own layout, or the global layout if it has none. */
    public Layout layoutOf(Target target) {
        Layout own = profiles.of(target).map(Profile::layout).orElse(null);
        return own == null ? layout : own;
    }

    /** Returns a copy with this change to the global layout. */
    public Settings withLayoutChange(UnaryOperator<Layout> change) {
        return new Settings(version, profiles, theme, change.apply(layout), comfort, alarms, names);
    }

    /** Returns a copy with this change to the server's layout, or to the global layout if the server is not saved. */
    public Settings withLayoutChange(Target target, UnaryOperator<Layout> change) {
        return profiles.of(target)
                .map(saved -> profiles.changed(saved.id(), profile -> profile.with(change.apply(layoutOf(target)))))
                .map(this::with)
                .orElseGet(() -> withLayoutChange(change));
    }

    /** Returns a copy without what mere use of the console changes: the layouts, and when each server was used. */
    Settings withoutTraces() {
        return with(new Profiles(profiles.all().stream()
                        .map(profile -> profile.with((Layout) null).usedAt(Instant.EPOCH))
                        .toList()))
                .withLayoutChange(_ -> Layout.DEFAULT);
    }

    public Settings withTheme(Theme next) {
        return new Settings(version, profiles, next, layout, comfort, alarms, names);
    }

    public Settings withComfort(DisplaySettings next) {
        return new Settings(version, profiles, theme, layout, next, alarms, names);
    }

    public Settings withAlarms(AlarmSettings next) {
        return new Settings(version, profiles, theme, layout, comfort, next, names);
    }

    /**
     * Returns where the service and host names for this server's keys and clients come from. By default there is no
     * file of names and no reverse DNS lookup.
     */
    public NameSource namesOf(Target target) {
        return names.stream()
                .filter(source -> source.isOf(target))
                .findFirst()
                .orElseGet(() -> new NameSource(target.id(), target.observerText(), "", false));
    }

    /**
     * Returns a copy with this change to where the service and host names for the server's keys and clients come from.
     */
    public Settings withNames(Target target, UnaryOperator<NameSource> change) {
        NameSource was = namesOf(target);
        List<NameSource> next = Stream.concat(
                        Stream.of(change.apply(was)), names.stream().filter(other -> !other.equals(was)))
                .toList();
        return new Settings(version, profiles, theme, layout, comfort, alarms, next);
    }
}
