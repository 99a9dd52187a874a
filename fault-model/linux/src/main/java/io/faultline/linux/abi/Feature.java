package io.faultline.linux.abi;

/// Something that a program can ask of Linux: a system call, flag, request, option or file.
public interface Feature {
    /// Its name in Linux's documentation, in notes and in `programs.allowUnsupported`.
    String name();

    Support support();

    /// A feature that is no constant of a table.
    static Feature of(String name, Support support) {
        record Named(String name, Support support) implements Feature {}
        return new Named(name, support);
    }

    /// A feature that a program selects by a number.
    interface Numbered extends Feature {
        int number();
    }
}
