package io.ticketing.app.ui.connect;

import io.ticketing.app.settings.Access;
import io.ticketing.app.settings.Profile;
import io.ticketing.app.settings.ProfileMarks;
import io.ticketing.app.settings.TlsText;
import io.ticketing.app.settings.TokenPlace;
import io.ticketing.protocol.WireVersion;
import java.util.function.Function;

/**
 * Converts saved servers to the content of the form's fields. Values that can be derived from the address are left
 * blank.
 */
final class FormContent {
    private static final Profile BLANK = new Profile(
            "", "", new Access("", "", "off", Access.DETECT), ProfileMarks.NONE, TokenPlace.NONE, null, null);

    private FormContent() {}

    static Profile of(Profile saved) {
        Access access = saved.access();
        return new Profile(
                saved.name().equals(saved.client()) ? "" : saved.name(),
                saved.folder(),
                new Access(
                        access.client(),
                        access.observerToType(),
                        TlsText.of(TlsText.parse(access.tls())),
                        access.wireVersion().map(WireVersion::label).orElse(Access.DETECT)),
                saved.marks(),
                saved.tokens(),
                null,
                null);
    }

    /** Returns the form with an empty observer field. */
    static Profile withoutObserver(Profile form) {
        Access access = form.access();
        return new Profile(
                form.name(),
                form.folder(),
                new Access(access.client(), "", access.tls(), access.wire()),
                form.marks(),
                form.tokens(),
                null,
                null);
    }

    /**
     * Clears the fields that were filled in automatically. The address and everything that the user has typed since are
     * kept.
     */
    static Profile without(Profile filled, Profile now) {
        Typed typed = new Typed(filled, now);
        return new Profile(
                typed.orBlank(Profile::name),
                typed.orBlank(Profile::folder),
                new Access(
                        now.client(),
                        typed.orBlank(form -> form.access().observer()),
                        typed.orBlank(
                                form -> TlsText.of(TlsText.parse(form.access().tls()))),
                        typed.orBlank(form -> form.access().wire())),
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
