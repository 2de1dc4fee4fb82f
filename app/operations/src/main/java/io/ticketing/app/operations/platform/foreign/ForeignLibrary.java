package io.ticketing.app.operations.platform.foreign;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A native system library that is called directly through the Foreign Function API, without native code of our own. */
@SuppressWarnings("restricted")
public final class ForeignLibrary {
    /** The maximum length of a C string that is read. No secret or error message is this long. */
    private static final long MAX_TEXT_BYTES = 1 << 16;

    private final SymbolLookup symbols;

    /**
     * Loads the library.
     *
     * @throws IllegalArgumentException if the library is not available on this system
     */
    public ForeignLibrary(String name) {
        this(SymbolLookup.libraryLookup(name, Arena.global()));
    }

    private ForeignLibrary(SymbolLookup symbols) {
        this.symbols = symbols;
    }

    /** Returns the system's standard C library. */
    public static ForeignLibrary standard() {
        return new ForeignLibrary(Linker.nativeLinker().defaultLookup());
    }

    /** A function of the library or of one of its dependencies. */
    public record Function(MethodHandle handle) {
        public int number(@Nullable Object... arguments) {
            return (int) call(arguments);
        }

        public MemorySegment address(@Nullable Object... arguments) {
            return (MemorySegment) call(arguments);
        }

        @SuppressWarnings({"NullAway", "IllegalCatch"})
        public Object call(@Nullable Object... arguments) {
            try {
                return handle.invokeWithArguments(arguments);
            } catch (RuntimeException | Error bug) {
                throw bug;
            } catch (Throwable checked) {
                throw new IllegalStateException("A native function unexpectedly threw a checked exception.", checked);
            }
        }
    }

    /** Returns the address of a function or variable. */
    public MemorySegment symbol(String name) {
        return symbols.find(name)
                .orElseThrow(() ->
                        new IllegalArgumentException("The system library does not contain the symbol " + name + "."));
    }

    public Function returningNumber(String name, MemoryLayout... arguments) {
        return function(name, FunctionDescriptor.of(ValueLayout.JAVA_INT, arguments));
    }

    public Function returningAddress(String name, MemoryLayout... arguments) {
        return function(name, FunctionDescriptor.of(ValueLayout.ADDRESS, arguments));
    }

    public Function returningNothing(String name, MemoryLayout... arguments) {
        return function(name, FunctionDescriptor.ofVoid(arguments));
    }

    public Function function(String name, FunctionDescriptor shape, Linker.Option... options) {
        return new Function(Linker.nativeLinker().downcallHandle(symbol(name), shape, options));
    }

    /** Reads the NUL-terminated string at this address. */
    public static String text(MemorySegment at) {
        return at.reinterpret(MAX_TEXT_BYTES).getString(0);
    }

    /** Reads this many bytes at this address as UTF-8. */
    public static String text(MemorySegment at, long bytes) {
        return new String(at.reinterpret(bytes).toArray(ValueLayout.JAVA_BYTE), StandardCharsets.UTF_8);
    }

    public static boolean isNull(MemorySegment address) {
        return address.address() == 0;
    }
}
