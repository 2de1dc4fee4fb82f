package io.ticketing.app.ui.connect;

import io.ticketing.app.settings.Access;
import io.ticketing.app.settings.Profile;
import io.ticketing.app.settings.ProfileMarks;
import io.ticketing.app.settings.TlsText;
import io.ticketing.app.settings.TokenPlace;
import io.ticketing.protocol.WireVersion;
import java.util.function.Function;

/** Saved servers as the form's fields have them: what follows by itself from an address is not written out. */
final class FormContent {
    /** A form that nobody has filled. */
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

    /** The form with an empty field for the observer port. */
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

    /** The form without what it was filled with; its address, and what somebody has typed since, stay. */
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
        /** This field, if somebody has changed it, or else blank. */
        <T> T orBlank(Function<Profile, T> field) {
            T content = field.apply(now);
            return content.equals(field.apply(filled)) ? field.apply(BLANK) : content;
        }
    }
}
