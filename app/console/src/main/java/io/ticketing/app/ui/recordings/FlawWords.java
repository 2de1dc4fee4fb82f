package io.ticketing.app.ui.recordings;

import io.ticketing.app.recording.Flaw;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;

/** What is wrong with a recording that is shown all the same, in words. */
record FlawWords(Texts texts) {
    String of(Flaw flaw) {
        return switch (flaw) {
            case Flaw.Cut cut -> texts.text("flaw.cut", Formats.count(cut.seconds()));
            case Flaw.Damaged damaged ->
                texts.text("flaw.damaged", Formats.count(damaged.bytes()), Formats.count(damaged.fromByte()));
            case Flaw.ClockSet set -> texts.text("flaw.clock", Formats.count(set.seconds()));
        };
    }
}
