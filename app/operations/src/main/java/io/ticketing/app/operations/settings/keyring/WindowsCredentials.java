package io.ticketing.app.operations.settings.keyring;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.ticketing.app.operations.platform.foreign.ForeignLibrary;
import io.ticketing.app.operations.platform.foreign.ForeignLibrary.Function;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.secret.SecretText;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Stores secrets in the Windows Credential Manager. See CredRead, CredWrite, CredDelete and CREDENTIAL in wincred.h.
 */
@SuppressWarnings("restricted")
final class WindowsCredentials implements Keyring {
    private static final int GENERIC = 1;
    private static final int KEPT_ON_THIS_MACHINE = 2;
    private static final int NOT_FOUND = 1_168;
    /** This and the next constants are the field offsets and the size of a CREDENTIALW on 64-bit Windows, in bytes. */
    private static final int TYPE = 4;

    private static final int TARGET = 8;
    private static final int BLOB_SIZE = 32;
    private static final int BLOB = 40;
    private static final int PERSIST = 48;
    private static final int USER = 72;
    private static final int CREDENTIAL_BYTES = 80;

    private final ForeignLibrary library = new ForeignLibrary("advapi32.dll");
    private final Function read = functionWithLastError("CredReadW", ADDRESS, JAVA_INT, JAVA_INT, ADDRESS);
    private final Function write = functionWithLastError("CredWriteW", ADDRESS, JAVA_INT);
    private final Function delete = functionWithLastError("CredDeleteW", ADDRESS, JAVA_INT, JAVA_INT);
    private final Function free = library.returningNothing("CredFree", ADDRESS);

    /**
     * Looks up a function that reports errors through GetLastError. The error must be captured during the call, before
     * the JVM overwrites it.
     */
    private Function functionWithLastError(String name, java.lang.foreign.MemoryLayout... arguments) {
        return library.function(
                name, FunctionDescriptor.of(JAVA_INT, arguments), Linker.Option.captureCallState("GetLastError"));
    }

    private static MemorySegment wide(String text, Arena memory) {
        return memory.allocateFrom(text, StandardCharsets.UTF_16LE);
    }

    private static MemorySegment allocateErrorState(Arena memory) {
        return memory.allocate(Linker.Option.captureStateLayout());
    }

    @Override
    public boolean readsWithoutPrompt(SecretId entry) {
        return true;
    }

    @Override
    public Optional<SecretText> read(SecretId entry) throws IOException {
        try (Arena memory = Arena.ofConfined()) {
            MemorySegment error = allocateErrorState(memory);
            MemorySegment found = memory.allocate(ADDRESS);
            if (read.number(error, wide(entry.title(), memory), GENERIC, 0, found) == 0) {
                failUnlessNotFound(error);
                return Optional.empty();
            }
            MemorySegment credential = found.get(ADDRESS, 0);
            MemorySegment fields = credential.reinterpret(CREDENTIAL_BYTES);
            String text = ForeignLibrary.text(fields.get(ADDRESS, BLOB), fields.get(JAVA_INT, BLOB_SIZE));
            free.call(credential);
            return Optional.of(SecretText.of(text));
        }
    }

    @Override
    public void write(SecretId entry, SecretText secret) throws IOException {
        try (Arena memory = Arena.ofConfined()) {
            MemorySegment error = allocateErrorState(memory);
            byte[] utf8 = secret.reveal().getBytes(StandardCharsets.UTF_8);
            MemorySegment credential = memory.allocate(CREDENTIAL_BYTES, ADDRESS.byteAlignment());
            credential.set(JAVA_INT, TYPE, GENERIC);
            credential.set(ADDRESS, TARGET, wide(entry.title(), memory));
            credential.set(JAVA_INT, BLOB_SIZE, utf8.length);
            credential.set(ADDRESS, BLOB, memory.allocateFrom(JAVA_BYTE, utf8));
            credential.set(JAVA_INT, PERSIST, KEPT_ON_THIS_MACHINE);
            credential.set(ADDRESS, USER, wide(entry.server(), memory));
            if (write.number(error, credential, 0) == 0) {
                failUnlessNotFound(error);
            }
        }
    }

    @Override
    public void remove(SecretId entry) throws IOException {
        try (Arena memory = Arena.ofConfined()) {
            MemorySegment error = allocateErrorState(memory);
            if (delete.number(error, wide(entry.title(), memory), GENERIC, 0) == 0) {
                failUnlessNotFound(error);
            }
        }
    }

    private static void failUnlessNotFound(MemorySegment error) throws KeyringException {
        int code = error.get(JAVA_INT, 0);
        if (code != NOT_FOUND) {
            throw new KeyringException(AppProblem.of("keyring.refused", "Windows error " + code));
        }
    }
}
