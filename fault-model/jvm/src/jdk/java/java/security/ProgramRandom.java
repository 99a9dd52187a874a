package java.security;

import io.faultline.jdk.InPlaceOf;

/// Makes `SecureRandom` deterministic in simulated programs, by taking its bytes and seeds from the
/// run's seeded random generator.
public final class ProgramRandom {

    private ProgramRandom() {}

    @InPlaceOf(SecureRandomSpi.class)
    public static void engineNextBytes(SecureRandomSpi spi, byte[] bytes) {
        // SHA1PRNG is deterministic once seeded, and `seed` below covers its self-seeding.
        if (spi instanceof sun.security.provider.SecureRandom || !fillIfInProgram(bytes)) {
            spi.engineNextBytes(bytes);
        }
    }

    @InPlaceOf(
            value = sun.security.provider.SecureRandom.class,
            member = "engineNextBytes",
            in = "sun.security.provider.SecureRandom")
    public static void seed(sun.security.provider.SecureRandom seeder, byte[] bytes) {
        if (!fillIfInProgram(bytes)) {
            seeder.engineNextBytes(bytes);
        }
    }

    /// The generator still validates the parameters, but its output is replaced.
    @InPlaceOf(SecureRandomSpi.class)
    public static void engineNextBytes(
            SecureRandomSpi spi, byte[] bytes, SecureRandomParameters parameters) {
        spi.engineNextBytes(bytes, parameters);
        fillIfInProgram(bytes);
    }

    @InPlaceOf(SecureRandomSpi.class)
    public static byte[] engineGenerateSeed(SecureRandomSpi spi, int count) {
        var bytes = new byte[count];
        return fillIfInProgram(bytes) ? bytes : spi.engineGenerateSeed(count);
    }

    private static boolean fillIfInProgram(byte[] bytes) {
        var jvm = ProgramThreads.jvm();
        if (jvm == null) {
            return false;
        }
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (jvm.randomLong() >>> Integer.SIZE);
        }
        return true;
    }
}
