package io.faultline.substitute.rocksdb;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// A failed RocksDB status inside the RocksDB substitute. [RocksDbLibrary] converts it to the
/// `RocksDBException` that the program receives.
final class StatusException extends RuntimeException {

    private static final long serialVersionUID = 1L;
    private static final String NO_SPACE_MESSAGE = "No space left on device";
    private static final String NO_FILE_MESSAGE = "No such file or directory";

    /// Named like the constants of `org.rocksdb.Status.Code`.
    enum Code {
        NotFound,
        Corruption,
        NotSupported,
        InvalidArgument,
        IOError,
        Incomplete,
        ShutdownInProgress,
        Aborted
    }

    private final Code code;

    StatusException(Code code, String message) {
        super(message);
        this.code = code;
    }

    static StatusException invalidArgument(String message) {
        return new StatusException(Code.InvalidArgument, message);
    }

    static StatusException corruption(String message) {
        return new StatusException(Code.Corruption, message);
    }

    static StatusException ioError(String action, Path file, IOException cause) {
        var reason = cause instanceof NoSuchFileException ? NO_FILE_MESSAGE : cause.getMessage();
        return new StatusException(Code.IOError, "While " + action + ": " + file + ": " + reason);
    }

    /// Reports a limitation of the substitute, which makes the run inconclusive.
    static UnsupportedOperationException unsupported(String feature, String detail) {
        return new UnsupportedOperationException(Notices.reportUnsupported(feature, detail));
    }

    Code code() {
        return code;
    }

    /// A constant of `Status.SubCode`, which has none for RocksDB's `kPathNotFound`.
    String subCode() {
        if (code == Code.IOError && getMessage().contains(NO_FILE_MESSAGE)) {
            return "Undefined";
        }
        return isNoSpace() ? "NoSpace" : "None";
    }

    boolean isNoSpace() {
        return code == Code.IOError && getMessage().contains(NO_SPACE_MESSAGE);
    }
}
