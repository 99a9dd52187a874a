package io.faultline.supervisor;

import io.faultline.supervisor.arch.Abi;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The shared memory mappings of a supervised native process. They identify a word of memory across
/// processes, and tie addresses to files on the simulated disk. The supervisor does not see private
/// memory.
final class AddressSpace {
    /// By their first addresses. They do not overlap.
    private final NavigableMap<Long, Region> regions = new TreeMap<>();

    /// The processes that use it; several after `vfork`.
    private int referenceCount = 1;

    /// @param mappedObject the mapped object, compared by identity
    /// @param diskMapping present if stores can reach the simulated disk
    record Region(
            long start,
            long end,
            Object mappedObject,
            long offset,
            Optional<DiskMappings.Mapping> diskMapping) {
        long length() {
            return end - start;
        }

        Region clippedTo(long from, long to) {
            long first = Math.max(start, from);
            return new Region(
                    first, Math.min(end, to), mappedObject, offset + first - start, diskMapping);
        }
    }

    /// Identifies a word of memory in every process that maps it.
    record Word(Object mappedObject, long offset) {}

    /// The end of the last page of a range.
    static long pageAlignedEnd(long start, long length) {
        return start + Math.ceilDiv(length, Abi.PAGE_SIZE) * Abi.PAGE_SIZE;
    }

    AddressSpace copy() {
        var copy = new AddressSpace();
        regions.values().forEach(copy::put);
        return copy;
    }

    AddressSpace addReference() {
        referenceCount++;
        return this;
    }

    /// A process has ended, or has loaded another program.
    void release() {
        if (--referenceCount == 0) {
            remove(0, Long.MAX_VALUE);
        }
    }

    /// Adds a region in place of whatever was there.
    void addReplacingOverlaps(Region region) {
        region.diskMapping.ifPresent(DiskMappings.Mapping::retain);
        remove(region.start, region.end);
        regions.put(region.start, region);
    }

    private void put(Region region) {
        if (region.length() > 0) {
            region.diskMapping.ifPresent(DiskMappings.Mapping::retain);
            regions.put(region.start, region);
        }
    }

    void remove(long from, long to) {
        for (var region : overlapping(from, to)) {
            regions.remove(region.start);
            put(region.clippedTo(0, from));
            put(region.clippedTo(to, Long.MAX_VALUE));
            region.diskMapping.ifPresent(DiskMappings.Mapping::release);
        }
    }

    List<Region> overlapping(long from, long to) {
        return from >= to
                ? List.of()
                : List.copyOf(
                        regions.subMap(regionAt(from).map(Region::start).orElse(from), to)
                                .values());
    }

    Optional<Region> regionAt(long address) {
        return Optional.ofNullable(regions.floorEntry(address))
                .map(Map.Entry::getValue)
                .filter(it -> address < it.end);
    }

    boolean isEmpty() {
        return regions.isEmpty();
    }

    boolean hasMappingOf(Object object) {
        return regions.values().stream().anyMatch(it -> it.mappedObject == object);
    }

    Word wordAt(long address) {
        return regionAt(address)
                .map(it -> new Word(it.mappedObject, it.offset + address - it.start))
                .orElseGet(() -> new Word(this, address));
    }
}
