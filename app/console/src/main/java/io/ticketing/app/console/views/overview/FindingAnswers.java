package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.pages.names.NamesViewModel;
import io.ticketing.app.console.views.overview.answers.NotesViewModel;

/**
 * What the Overview of a live server needs so that the operator can answer findings and incidents. A replay has none.
 *
 * @param model keeps the mutes
 * @param names keeps what is expected
 */
public record FindingAnswers(OverviewViewModel model, NamesViewModel names, Runnable openNames, NotesViewModel notes) {}
