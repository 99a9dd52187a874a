package io.faultline.supervisor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The shared memory mappings of a supervised native process, used to identify a word of memory
/// across processes. The supervisor does not see private memory or `munmap`; a later mapping hides
/// an earlier one at the same address.
final class AddressSpace {
    private final List<Region> regions = new ArrayList<>();

    /// @param object the mapped object, compared by identity
    /// @param diskKey the mapping's key in the disk model; negative if it has none
    record Region(long start, long length, Object object, long offset, long diskKey) {}

    /// Identifies a word of memory in every process that maps it.
    record Word(Object object, long offset) {}

    AddressSpace copy() {
        var copy = new AddressSpace();
        copy.regions.addAll(regions);
        return copy;
    }

    void add(Region region) {
        regions.removeIf(old ->
                old.start >= region.start
                        && old.start + old.length <= region.start + region.length);
        regions.addFirst(region);
    }

    void remove(Region region) {
        regions.remove(region);
    }

    Optional<Region> at(long address) {
        return regions.stream()
                .filter(it -> address >= it.start && address < it.start + it.length)
                .findFirst();
    }

    boolean maps(Object object) {
        return regions.stream().anyMatch(it -> it.object == object);
    }

    Word word(long address) {
        for (var region : regions) {
            if (address >= region.start && address < region.start + region.length) {
                return new Word(region.object, region.offset + address - region.start);
            }
        }
        return new Word(this, address);
    }
}
