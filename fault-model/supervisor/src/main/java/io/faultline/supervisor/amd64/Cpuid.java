package io.faultline.supervisor.amd64;

import io.faultline.supervisor.arch.Abi;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.IntStream;

/// The processor that guests see where `cpuid` can be trapped: x86-64-v3 with AES, and without
/// `rdrand`, `rdseed`, TSX and AVX-512. The leaves are those of `CPUID` in volume 2A of Intel's
/// Software Developer's Manual.
final class Cpuid {

    static final String NAME = "x86-64-v3";

    /// The features in `edx` of leaf 1, which Linux also passes as `AT_HWCAP`.
    static final int LEAF_1_EDX_FEATURES = maskOf(0, 4, 8, 15, 19, 23, 24, 25, 26);

    /// The flags in `/proc/cpuinfo` without which the real processor cannot stand for this one.
    static final Set<String> REQUIRED_FLAGS =
            Set.of(
                    "pni",
                    "pclmulqdq",
                    "ssse3",
                    "fma",
                    "cx16",
                    "sse4_1",
                    "sse4_2",
                    "movbe",
                    "popcnt",
                    "aes",
                    "xsave",
                    "xsavec",
                    "avx",
                    "f16c",
                    "bmi1",
                    "avx2",
                    "bmi2",
                    "lahf_lm",
                    "abm",
                    "rdtscp");

    private static final int LEAF_1_ECX_FEATURES =
            maskOf(0, 1, 9, 12, 13, 19, 20, 22, 23, 25, 26, 27, 28, 29);
    private static final int STRUCTURED_FEATURE_BITS = maskOf(3, 5, 8);

    /// `xgetbv` and `xsave` cannot be trapped, and use the real processor's registers. So the save
    /// area is that of a processor with all of them, including AVX-512 and AMX.
    private static final int XSAVE_AREA_SIZE = 11_008;

    private static final int EXTENDED_LEAF_BASE = 0x8000_0000;
    private static final int FIRST_BRAND_LEAF = EXTENDED_LEAF_BASE + 2;
    private static final String BRAND_STRING = "Simulated processor";
    private static final int BRAND_LENGTH = 48;

    /// The four registers that the instruction sets.
    record Result(int eax, int ebx, int ecx, int edx) {

        private static final Result NONE = new Result(0, 0, 0, 0);
    }

    private Cpuid() {}

    private static int maskOf(int... positions) {
        return IntStream.of(positions).map(it -> 1 << it).sum();
    }

    static Result of(int leaf, int subleaf) {
        return switch (leaf) {
            case 0 -> new Result(0xD, 0x756E_6547, 0x6C65_746E, 0x4965_6E69); // GenuineIntel
            case 1 -> new Result(0x5_06E3, 0x1_0800, LEAF_1_ECX_FEATURES, LEAF_1_EDX_FEATURES);
            case 2 -> new Result(0xFF01, 0, 0, 0); // Leaf 4 describes the caches.
            case 4 -> cacheLeaf(subleaf);
            case 7 -> subleaf == 0 ? new Result(0, STRUCTURED_FEATURE_BITS, 0, 0) : Result.NONE;
            case 0xD -> xsaveLeaf(subleaf);
            case EXTENDED_LEAF_BASE -> new Result(EXTENDED_LEAF_BASE + 8, 0, 0, 0);
            case EXTENDED_LEAF_BASE + 1 -> new Result(0, 0, maskOf(0, 5), maskOf(11, 20, 27, 29));
            case FIRST_BRAND_LEAF, FIRST_BRAND_LEAF + 1, FIRST_BRAND_LEAF + 2 ->
                    brandLeaf(leaf - FIRST_BRAND_LEAF);
            case EXTENDED_LEAF_BASE + 6 ->
                    new Result(0, 0, 0x100_4040, 0); // The second-level cache.
            case EXTENDED_LEAF_BASE + 7 ->
                    new Result(0, 0, 0, maskOf(8)); // The counter is invariant.
            case EXTENDED_LEAF_BASE + 8 -> new Result(0x3027, 0, 0, 0); // The widths of addresses.
            default -> Result.NONE;
        };
    }

    /// 32 kB each for data and instructions, 256 kB and 8 MB, in lines of 64 bytes.
    private static Result cacheLeaf(int index) {
        return switch (index) {
            case 0 -> cacheLeaf(0x121, 8, 64);
            case 1 -> cacheLeaf(0x122, 8, 64);
            case 2 -> cacheLeaf(0x143, 4, 1024);
            case 3 -> cacheLeaf(0x163, 16, 8192);
            default -> Result.NONE;
        };
    }

    private static Result cacheLeaf(int typeAndLevel, int ways, int sets) {
        return new Result(typeAndLevel, (ways - 1) << 22 | 63, sets - 1, 0);
    }

    /// From subleaf 2 on, the size and the offset of a state component.
    private static Result xsaveLeaf(int subleaf) {
        return switch (subleaf) {
            case 0 -> new Result(maskOf(0, 1, 2), XSAVE_AREA_SIZE, XSAVE_AREA_SIZE, 0);
            case 1 -> new Result(maskOf(1), XSAVE_AREA_SIZE, 0, 0); // xsavec
            case 2 -> new Result(256, 576, 0, 0);
            case 3 -> new Result(64, 960, 0, 0);
            case 4 -> new Result(64, 1024, 0, 0);
            case 5 -> new Result(64, 1088, 0, 0);
            case 6 -> new Result(512, 1152, 0, 0);
            case 7 -> new Result(1024, 1664, 0, 0);
            case 9 -> new Result(8, 2688, 0, 0);
            case 17 -> new Result(64, 2752, 2, 0);
            case 18 -> new Result(8192, 2816, 6, 0);
            case 19 -> new Result(128, 960, 0, 0);
            default -> Result.NONE;
        };
    }

    private static Result brandLeaf(int part) {
        var text =
                Abi.structBuffer(
                        Arrays.copyOf(
                                BRAND_STRING.getBytes(StandardCharsets.US_ASCII), BRAND_LENGTH));
        text.position(part * BRAND_LENGTH / 3);
        return new Result(text.getInt(), text.getInt(), text.getInt(), text.getInt());
    }
}
