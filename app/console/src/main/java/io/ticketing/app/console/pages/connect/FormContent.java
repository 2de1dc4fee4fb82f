package io.ticketing.app.console.pages.connect;

import io.ticketing.app.operations.settings.ConnectionSettings;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.TlsText;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import java.util.function.Function;

/**
 * Converts saved servers to the content of the form's fields. Values that can be derived from the address are left
 * blank.
 */
final class FormContent {
    /** The content of the form for a new server. */
    static final Profile BLANK = new Profile(
            "",
            "",
            new ConnectionSettings("", "", "off", ConnectionSettings.DETECT),
            ProfileMarks.NONE,
            TokenStorage.NONE,
            null,
            null);

    private FormContent() {}

    static Profile of(Profile saved) {
        ConnectionSettings settings = saved.access();
        return new Profile(
                saved.name().equals(saved.id()) ? "" : saved.name(),
                saved.folder(),
                new ConnectionSettings(
                        settings.client(),
                        settings.observerForForm(),
                        TlsText.of(TlsText.parse(settings.tls())),
                        settings.wireVersion().map(WireVersion::label).orElse(ConnectionSettings.DETECT),
                        settings.tunnel(),
                        settings.fingerprint()),
                saved.marks(),
                saved.tokens(),
                null,
                null);
    }

    /** Returns a saved server's settings without those that belong to it alone: its name, addresses and fingerprint. */
    static Profile copyOf(Profile saved) {
        ConnectionSettings settings = saved.access();
        return new Profile(
                "",
                saved.folder(),
                new ConnectionSettings("", "", settings.tls(), settings.wire(), settings.tunnel(), ""),
                saved.marks(),
                saved.tokens(),
                null,
                null);
    }

    /** Returns whether a field under "Security" differs from its default. */
    static boolean hasSecuritySettings(Profile form) {
        return form.tokens() != TokenStorage.NONE
                || !(TlsText.parse(form.access().tls()) instanceof ClientTls.Off)
                || form.marks().production()
                || form.marks().readOnly();
    }

    /** Returns whether a field under "Advanced" differs from its default. */
    static boolean hasAdvancedSettings(Profile form) {
        return !form.name().equals(form.id())
                || !form.folder().isEmpty()
                || form.marks().colour() != ProfileMarks.Colour.NONE
                || !form.access().observer().isEmpty()
                || form.access().wireVersion().isPresent()
                || !form.access().fingerprint().isEmpty();
    }

    /** Returns a copy of the form in which the field for the observer address is empty. */
    static Profile withoutObserver(Profile form) {
        ConnectionSettings settings = form.access();
        return new Profile(
                form.name(),
                form.folder(),
                settings.at(settings.client(), ""),
                form.marks(),
                form.tokens(),
                null,
                null);
    }

    /**
     * Clears the fields that were filled in automatically. The address, the tunnel and everything that the user has typed since are
     * kept.
     */
    static Profile without(Profile filled, Profile now) {
        Typed typed = new Typed(filled, now);
        return new Profile(
                now.name().equals(now.id()) ? "" : typed.orBlank(Profile::name),
                typed.orBlank(Profile::folder),
                new ConnectionSettings(
                        now.client(),
                        typed.orBlank(form -> form.access().observer()),
                        typed.orBlank(
                                form -> TlsText.of(TlsText.parse(form.access().tls()))),
                        typed.orBlank(form -> form.access().wire()),
                        now.access().tunnel(),
                        typed.orBlank(form -> form.access().fingerprint())),
                typed.orBlank(Profile::marks),
                typed.orBlank(Profile::tokens),
                null,
                null);
    }

    private record Typed(Profile filled, Profile now) {
        /** Returns the field's value if the user has changed it, and its blank value otherwise. */
        <T> T orBlank(Function<Profile, T> field) {
            T content = field.apply(now);
            return content.equals(field.apply(filled)) ? field.apply(BLANK) : content;
        }
    }
}
