package io.ticketing.app.console.views.keys.acquire;

/** The requests that an operator can type. */
public enum RequestKind {
    ACQUIRE,
    RELEASE
}
