package io.ticketing.app.settings;

import io.ticketing.app.state.Target;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What the console keeps between starts. Immutable; holds no secret.
 *
 * @param profiles saved servers
 * @param theme light, dark, or what the system has
 * @param layout how the console is arranged where a profile has no layout of its own
 * @param comfort the language, the size and the motion
 * @param history how many events are kept, and where
 * @param alarms what alarms start at
 * @param names where the names of each server come from
 */
public record Settings(
        int version,
        Profiles profiles,
        Theme theme,
        Layout layout,
        Comfort comfort,
        EventLimits history,
        AlarmSettings alarms,
        List<NameSource> names) {
    /** The version of the file that this program writes. What each one changed: {@link Migrations}. */
    public static final int VERSION = 3;
    /** Before anything was chosen. */
    public static final Settings FIRST = new Settings(
            VERSION,
            Profiles.NONE,
            Theme.SYSTEM,
            Layout.FIRST,
            Comfort.FIRST,
            EventLimits.FIRST,
            AlarmSettings.FIRST,
            List.of());

    /** What the console speaks. */
    public enum Language {
        /** That of the system if there is a translation, otherwise English. */
        SYSTEM,
        ENGLISH,
        GERMAN
    }

    /** Whether things may move by themselves. */
    public enum Motion {
        /** As the system has it. */
        SYSTEM,
        FULL,
        REDUCED
    }

    /**
     * How the console speaks, and how large and how lively it is.
     *
     * @param language of everything that is shown
     * @param percent of the usual size, one of {@link #PERCENTS}
     * @param motion whether things may move by themselves
     */
    public record Comfort(Language language, int percent, Motion motion) {
        /** The size that everything was drawn for. */
        public static final int USUAL_PERCENT = 100;
        /** The sizes there are. */
        public static final List<Integer> PERCENTS = List.of(USUAL_PERCENT, 110, 125, 150, 175, 200);
        /** Before anything was chosen. */
        public static final Comfort FIRST = new Comfort(Language.SYSTEM, USUAL_PERCENT, Motion.SYSTEM);

        /** What a file leaves out, or has wrong, is as at the first start. */
        @SuppressWarnings("ConstantValue")
        public Comfort {
            language = language == null ? Language.SYSTEM : language;
            percent = PERCENTS.contains(percent) ? percent : USUAL_PERCENT;
            motion = motion == null ? Motion.SYSTEM : motion;
        }

        /** In another language. */
        public Comfort with(Language next) {
            return new Comfort(next, percent, motion);
        }

        /** In another size. */
        public Comfort with(int nextPercent) {
            return new Comfort(language, nextPercent, motion);
        }

        /** With more or less motion. */
        public Comfort with(Motion next) {
            return new Comfort(language, percent, next);
        }
    }

    /**
     * How much is kept of what happens.
     *
     * @param events in memory, one of {@link #EVENTS}
     * @param mebibytes on disk, one of {@link #MEBIBYTES}; 0 for none
     */
    public record EventLimits(int events, int mebibytes) {
        /** How many events may be chosen; one takes some 300 bytes. */
        public static final List<Integer> EVENTS = List.of(20_000, 100_000, 500_000);
        /** How much of the disk may be chosen. */
        public static final List<Integer> MEBIBYTES = List.of(0, 100, 1_000, 10_000);

        private static final int USUAL_EVENTS = 100_000;
        private static final long BYTES_PER_MEBIBYTE = 1024L * 1024;
        /** Before anything was chosen. */
        public static final EventLimits FIRST = new EventLimits(USUAL_EVENTS, 0);

        /** What a file leaves out, or has wrong, is as at the first start. */
        public EventLimits {
            events = EVENTS.contains(events) ? events : USUAL_EVENTS;
            mebibytes = MEBIBYTES.contains(mebibytes) ? mebibytes : 0;
        }

        /** With so many events in memory. */
        public EventLimits withEvents(int next) {
            return new EventLimits(next, mebibytes);
        }

        /** With so much on disk. */
        public EventLimits withMebibytes(int next) {
            return new EventLimits(events, next);
        }

        /** On disk, in all. */
        public long diskBytes() {
            return mebibytes * BYTES_PER_MEBIBYTE;
        }
    }

    /** The look. */
    public enum Theme {
        /** Light or dark, as the system is at the moment. */
        SYSTEM,
        LIGHT,
        DARK
    }

    /** What a hand-edited file leaves out is as at the first start. */
    @SuppressWarnings("ConstantValue")
    public Settings {
        profiles = profiles == null ? Profiles.NONE : profiles;
        theme = theme == null ? Theme.SYSTEM : theme;
        layout = layout == null ? Layout.FIRST : layout;
        comfort = comfort == null ? Comfort.FIRST : comfort;
        history = history == null ? EventLimits.FIRST : history;
        alarms = alarms == null ? AlarmSettings.FIRST : alarms;
        names = names == null
                ? List.of()
                : names.stream().filter(Objects::nonNull).toList();
    }

    /** With other saved servers. */
    public Settings with(Profiles next) {
        return new Settings(version, next, theme, layout, comfort, history, alarms, names);
    }

    /** How the console is arranged for this server: as it was left, or as for any other. */
    public Layout layoutOf(Target target) {
        Layout own = profiles.of(target).map(Profile::layout).orElse(null);
        return own == null ? layout : own;
    }

    /** With this change to how the console is arranged where nothing else is known. */
    public Settings arranged(UnaryOperator<Layout> change) {
        return new Settings(version, profiles, theme, change.apply(layout), comfort, history, alarms, names);
    }

    /** With this change to how the console is arranged for this server; for any, if it is not saved. */
    public Settings arranged(Target target, UnaryOperator<Layout> change) {
        return profiles.of(target)
                .map(saved -> profiles.changed(saved.client(), profile -> profile.with(change.apply(layoutOf(target)))))
                .map(this::with)
                .orElseGet(() -> arranged(change));
    }

    /** With another look. */
    public Settings withTheme(Theme next) {
        return new Settings(version, profiles, next, layout, comfort, history, alarms, names);
    }

    /** With another language, size or motion. */
    public Settings withComfort(Comfort next) {
        return new Settings(version, profiles, theme, layout, next, history, alarms, names);
    }

    /** With more or less of what happens kept. */
    public Settings withHistory(EventLimits next) {
        return new Settings(version, profiles, theme, layout, comfort, next, alarms, names);
    }

    /** With other thresholds. */
    public Settings withAlarms(AlarmSettings next) {
        return new Settings(version, profiles, theme, layout, comfort, history, next, names);
    }

    /** Where the names of this server come from; at first from nowhere. */
    public NameSource namesOf(Target target) {
        return names.stream()
                .filter(source -> source.isOf(target))
                .findFirst()
                .orElseGet(() -> new NameSource(target.clientText(), target.observerText(), "", false));
    }

    /** With this change to where they come from. */
    public Settings withNames(Target target, UnaryOperator<NameSource> change) {
        NameSource was = namesOf(target);
        List<NameSource> next = Stream.concat(
                        Stream.of(change.apply(was)), names.stream().filter(other -> !other.equals(was)))
                .toList();
        return new Settings(version, profiles, theme, layout, comfort, history, alarms, next);
    }
}
