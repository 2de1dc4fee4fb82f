package io.ticketing.app.ui.contention;

import io.ticketing.app.insight.Figures;
import io.ticketing.app.insight.Subject;
import io.ticketing.app.insight.Subjects;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;

/** A row of the table; belongs to its subject. A plain object: cells read it again on the pulse. */
public final class ContentionRow {
    private final Subject subject;
    private final String name;
    private final ReadOnlyObjectWrapper<ContentionRow> self = new ReadOnlyObjectWrapper<>(this);
    private Figures figures;

    ContentionRow(Figures figures) {
        this.subject = figures.subject();
        this.name = Subjects.name(subject);
        this.figures = figures;
    }

    /** Of whom the figures are. */
    public Subject subject() {
        return subject;
    }

    /** Of the subject, as it may be shown. */
    public String name() {
        return name;
    }

    /** As last counted. */
    public Figures figures() {
        return figures;
    }

    void update(Figures next) {
        figures = next;
    }

    ObservableValue<ContentionRow> self() {
        return self;
    }
}
