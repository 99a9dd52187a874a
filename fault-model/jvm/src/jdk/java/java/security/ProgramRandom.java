package java.security;

import io.faultline.jdk.InPlaceOf;

/// Secure chance, which the seed of the run decides in a program.
public final class ProgramRandom {

    private ProgramRandom() {}

    @InPlaceOf(SecureRandomSpi.class)
    public static void engineNextBytes(SecureRandomSpi spi, byte[] bytes) {
        // This one gives the same for the same seed, and takes it from another one if it has none.
        if (spi instanceof sun.security.provider.SecureRandom || !fill(bytes)) {
            spi.engineNextBytes(bytes);
        }
    }

    @InPlaceOf(
            value = sun.security.provider.SecureRandom.class,
            member = "engineNextBytes",
            in = "sun.security.provider.SecureRandom")
    public static void seed(sun.security.provider.SecureRandom seeder, byte[] bytes) {
        if (!fill(bytes)) {
            seeder.engineNextBytes(bytes);
        }
    }

    /// The generator still validates the parameters, but its output is replaced.
    @InPlaceOf(SecureRandomSpi.class)
    public static void engineNextBytes(
            SecureRandomSpi spi, byte[] bytes, SecureRandomParameters parameters) {
        spi.engineNextBytes(bytes, parameters);
        fill(bytes);
    }

    @InPlaceOf(SecureRandomSpi.class)
    public static byte[] engineGenerateSeed(SecureRandomSpi spi, int count) {
        var bytes = new byte[count];
        return fill(bytes) ? bytes : spi.engineGenerateSeed(count);
    }

    private static boolean fill(byte[] bytes) {
        var jvm = ProgramThreads.jvm();
        if (jvm == null) {
            return false;
        }
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (jvm.chance() >>> Integer.SIZE);
        }
        return true;
    }
}
