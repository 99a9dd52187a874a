package io.faultline.linux;

/// The size of `struct stat`, and the offsets of the fields whose positions differ between
/// processors. The group follows the owner.
public record StatLayout(int size, int linkCountOffset, int modeOffset, int uidOffset) {

    /// From asm-generic/stat.h, which most 64-bit processors use.
    public static final StatLayout GENERIC = new StatLayout(128, 20, 16, 24);
}
