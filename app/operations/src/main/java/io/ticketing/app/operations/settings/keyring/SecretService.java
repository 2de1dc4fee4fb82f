package io.ticketing.app.operations.settings.keyring;

import static java.lang.foreign.MemorySegment.NULL;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.ticketing.app.operations.platform.foreign.ForeignLibrary;
import io.ticketing.app.operations.platform.foreign.ForeignLibrary.Function;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.secret.SecretText;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Optional;

/**
 * Stores secrets in the keyring of a Linux desktop (GNOME, KDE, KeePassXC) through libsecret. See the Secret Service
 * API of freedesktop.org.
 */
@SuppressWarnings("restricted")
final class SecretService implements Keyring {
    private static final String SERVER = "server";
    private static final String SECRET = "secret";
    /**
     * The size of a SecretSchema: its name, its flags, 32 attributes with a name and a type each, and reserved fields.
     */
    private static final int SCHEMA_BYTES = 592;

    private static final int FIRST_ATTRIBUTE = 16;
    private static final int ATTRIBUTE_BYTES = 16;
    private static final int ERROR_BYTES = 16;

    private final ForeignLibrary library = new ForeignLibrary("libsecret-1.so.0");
    private final Function newTable = library.returningAddress("g_hash_table_new", ADDRESS, ADDRESS);
    private final Function put = library.returningNumber("g_hash_table_insert", ADDRESS, ADDRESS, ADDRESS);
    private final Function freeTable = library.returningNothing("g_hash_table_unref", ADDRESS);
    private final Function domainName = library.returningAddress("g_quark_to_string", JAVA_INT);
    private final Function freeError = library.returningNothing("g_error_free", ADDRESS);
    private final Function freePassword = library.returningNothing("secret_password_free", ADDRESS);
    private final Function lookup =
            library.returningAddress("secret_password_lookupv_sync", ADDRESS, ADDRESS, ADDRESS, ADDRESS);
    private final Function store = library.returningNumber(
            "secret_password_storev_sync", ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS);
    private final Function clear =
            library.returningNumber("secret_password_clearv_sync", ADDRESS, ADDRESS, ADDRESS, ADDRESS);
    private final Function search = library.returningAddress(
            "secret_service_search_sync", ADDRESS, ADDRESS, ADDRESS, JAVA_INT, ADDRESS, ADDRESS);
    private final Function isLocked = library.returningNumber("secret_item_get_locked", ADDRESS);
    private final Function freeList = library.returningNothing("g_list_free_full", ADDRESS, ADDRESS);
    private final MemorySegment schema = schema(Arena.global());

    private static MemorySegment schema(Arena memory) {
        MemorySegment schema = memory.allocate(SCHEMA_BYTES, ADDRESS.byteAlignment());
        schema.set(ADDRESS, 0, memory.allocateFrom("io.ticketing.Token"));
        schema.set(ADDRESS, FIRST_ATTRIBUTE, memory.allocateFrom(SERVER));
        schema.set(ADDRESS, FIRST_ATTRIBUTE + ATTRIBUTE_BYTES, memory.allocateFrom(SECRET));
        return schema;
    }

    /**
     * The native resources of one call: its memory, the attributes of the entry, and the output parameter for an error.
     */
    private final class Call implements AutoCloseable {
        private final Arena memory = Arena.ofConfined();
        private final MemorySegment error = memory.allocate(ADDRESS);
        private final MemorySegment attributes =
                newTable.address(library.symbol("g_str_hash"), library.symbol("g_str_equal"));

        Call(SecretId entry) {
            put.call(attributes, memory.allocateFrom(SERVER), memory.allocateFrom(entry.server()));
            put.call(attributes, memory.allocateFrom(SECRET), memory.allocateFrom(entry.kind()));
        }

        MemorySegment text(String text) {
            return memory.allocateFrom(text);
        }

        void check() throws KeyringException {
            MemorySegment raised = error.get(ADDRESS, 0);
            if (ForeignLibrary.isNull(raised)) {
                return;
            }
            MemorySegment fields = raised.reinterpret(ERROR_BYTES);
            String domain = ForeignLibrary.text(domainName.address(fields.get(JAVA_INT, 0)));
            String message = ForeignLibrary.text(fields.get(ADDRESS, 8));
            Problem problem = problem(domain, fields.get(JAVA_INT, 4), message);
            freeError.call(raised);
            throw new KeyringException(problem);
        }

        @Override
        public void close() {
            freeTable.call(attributes);
            memory.close();
        }
    }

    /**
     * Maps a native error to an error message for the user. The codes are from libsecret's SecretError, and from GLib's
     * GDBusError and GIOErrorEnum, which report a missing service or bus.
     */
    private static Problem problem(String domain, int code, String message) {
        boolean locked = domain.startsWith("secret") && code == 2;
        boolean noService = domain.startsWith("g-dbus") && code == 2;
        boolean noBus = domain.startsWith("g-io") && code == 0;
        if (locked) {
            return AppProblem.of("keyring.locked");
        }
        return noService || noBus
                ? AppProblem.of("keyring.missing", message)
                : AppProblem.of("keyring.refused", message);
    }

    @Override
    public Optional<SecretText> read(SecretId entry) throws IOException {
        try (Call call = new Call(entry)) {
            MemorySegment found = lookup.address(schema, call.attributes, NULL, call.error);
            if (ForeignLibrary.isNull(found)) {
                call.check();
                checkUnlocked(call);
                return Optional.empty();
            }
            Optional<SecretText> secret = Optional.of(SecretText.of(ForeignLibrary.text(found)));
            freePassword.call(found);
            return secret;
        }
    }

    /**
     * Throws if the entry exists but is locked. A lookup skips locked entries without an error, but a search still
     * lists them.
     */
    private void checkUnlocked(Call call) throws KeyringException {
        MemorySegment items = search.address(NULL, schema, call.attributes, 0, NULL, NULL);
        if (!ForeignLibrary.isNull(items)) {
            freeList.call(items, library.symbol("g_object_unref"));
            throw new KeyringException(AppProblem.of("keyring.locked"));
        }
    }

    /** A search without flags unlocks nothing, and finds at most the one item that a lookup would read. */
    @Override
    public boolean readsWithoutPrompt(SecretId entry) throws IOException {
        try (Call call = new Call(entry)) {
            MemorySegment items = search.address(NULL, schema, call.attributes, 0, NULL, call.error);
            if (ForeignLibrary.isNull(items)) {
                call.check();
                return true;
            }
            boolean isUnlocked =
                    isLocked.number(items.reinterpret(ADDRESS.byteSize()).get(ADDRESS, 0)) == 0;
            freeList.call(items, library.symbol("g_object_unref"));
            return isUnlocked;
        }
    }

    @Override
    public void write(SecretId entry, SecretText secret) throws IOException {
        try (Call call = new Call(entry)) {
            store.call(
                    schema,
                    call.attributes,
                    NULL,
                    call.text(entry.title()),
                    call.text(secret.reveal()),
                    NULL,
                    call.error);
            call.check();
        }
    }

    @Override
    public void remove(SecretId entry) throws IOException {
        try (Call call = new Call(entry)) {
            clear.call(schema, call.attributes, NULL, call.error);
            call.check();
        }
    }
}
