package io.ticketing.app.operations.columns;

import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.KeyUse;

/** Says in the user's language what keys are used for, and how that is known. */
public final class UseFormatter {
    private final Texts texts = Texts.forPackageOf(UseFormatter.class);

    public String name(KeyUse use) {
        return texts.text("use." + use.id());
    }

    /** Returns one sentence on what is normal for the use. */
    public String meaning(KeyUse use) {
        return texts.text("meaning." + use.id());
    }

    /** Returns a name such as "Mutex", "Leader (declared)" or "Unknown". */
    public String name(KeyProfile profile) {
        String name = texts.text("use." + id(profile));
        return profile.declared().use().isPresent() ? texts.text("declared", name) : name;
    }

    /** Returns where the use comes from, and what is normal for it. */
    public String explanation(KeyProfile profile) {
        return profile.use()
                .map(use -> texts.text("source." + source(profile), name(use), meaning(use)))
                .orElseGet(() -> texts.text("meaning.unknown"));
    }

    static String id(KeyProfile profile) {
        return profile.use().map(KeyUse::id).orElse("unknown");
    }

    /** Returns {@code declared}, {@code inferred}, or an empty string if the use is unknown. */
    static String source(KeyProfile profile) {
        if (profile.declared().use().isPresent()) {
            return "declared";
        }
        return profile.inferred().isPresent() ? "inferred" : "";
    }
}
