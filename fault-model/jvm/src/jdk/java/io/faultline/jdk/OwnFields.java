package io.faultline.jdk;

import java.lang.invoke.VarHandle;
import java.lang.reflect.JdkReflection;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ProgramPools;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import javax.net.ssl.SSLContext;

/// Lists the static JDK fields of which each simulated program has a private copy, with factory
/// methods for their initial values.
///
/// The JDK's initialisers cannot produce these values for a process. The fields that they can
/// initialise are in `per-process-statics.txt`.
public final class OwnFields {

    private static final String SECURITY_LOGGER = "jdk.internal.event.EventHelper.securityLogger";

    private OwnFields() {}

    @OwnField("java.lang.System.props")
    static Properties properties(Object ofJvm) {
        return ProgramThreads.jvm().initialProperties((Properties) ofJvm);
    }

    @OwnField("java.lang.ProcessEnvironment.theUnmodifiableEnvironment")
    static Map<String, String> environment(Object ofJvm) {
        return Collections.unmodifiableMap(ProgramThreads.jvm().environment());
    }

    @OwnField("java.lang.ClassLoader.scl")
    static ClassLoader loader(Object ofJvm) {
        return ProgramThreads.jvm().loader();
    }

    /// Fields that start as null.
    @OwnField("java.lang.Thread.defaultUncaughtExceptionHandler")
    @OwnField("java.net.Authenticator.theAuthenticator")
    @OwnField("java.net.CookieHandler.cookieHandler")
    @OwnField("java.net.DatagramSocket.factory")
    @OwnField("java.net.InetAddress.cachedLocalHost")
    @OwnField("java.net.ResponseCache.theResponseCache")
    @OwnField("java.net.ServerSocket.factory")
    @OwnField("java.net.Socket.factory")
    @OwnField("java.net.URL.factory")
    @OwnField("java.net.URLConnection.factory")
    @OwnField("java.util.TimeZone.defaultTimeZone")
    @OwnField("java.lang.management.ManagementFactory.platformMBeanServer")
    @OwnField(SECURITY_LOGGER)
    static Object nothing(Object ofJvm) {
        return null;
    }

    /// The JDK sets the logger of security events through a `VarHandle`.
    @InPlaceOf(value = VarHandle.class, in = "jdk.internal.event.EventHelper", forPrograms = true)
    public static boolean compareAndSet(VarHandle field, Object expected, Object logger) {
        return Own.put(logger, Own.slotOf(SECURITY_LOGGER));
    }

    /// Fields that can be reassigned but hold immutable values, so the JVM's value is a safe start.
    @OwnField("java.net.HttpURLConnection.followRedirects")
    @OwnField("java.net.ProxySelector.theProxySelector")
    @OwnField("java.net.URLConnection.defaultAllowUserInteraction")
    @OwnField("java.net.URLConnection.defaultUseCaches")
    @OwnField("java.net.URLConnection.fileNameMap")
    @OwnField("javax.net.ssl.HttpsURLConnection.defaultHostnameVerifier")
    @OwnField("javax.net.ssl.HttpsURLConnection.defaultSSLSocketFactory")
    @OwnField("java.time.zone.ZoneRulesProvider.ZONE_IDS")
    static Object theSame(Object ofJvm) {
        return ofJvm;
    }

    /// The JDK's lazy initialisation uses a `VarHandle`, which would set only the JVM's field.
    @OwnField("javax.net.ssl.SSLContext.defaultContext")
    static SSLContext sslContext(Object ofJvm) throws NoSuchAlgorithmException {
        return SSLContext.getInstance("Default");
    }

    /// Follows the program's system properties, whatever the real machine's locale is.
    @OwnField("java.util.Locale.defaultLocale")
    @OwnField("java.util.Locale.defaultDisplayLocale")
    @OwnField("java.util.Locale.defaultFormatLocale")
    static Locale locale(Object ofJvm) {
        return Locale.of(System.getProperty("user.language"), System.getProperty("user.country"));
    }

    /// Starts with the JVM's time zones, which are expensive to load.
    @OwnField("java.time.zone.ZoneRulesProvider.ZONES")
    static Object zones(Object ofJvm) {
        return new ConcurrentHashMap<>((Map<?, ?>) ofJvm);
    }

    @OwnField("java.time.zone.ZoneRulesProvider.PROVIDERS")
    static Object zoneProviders(Object ofJvm) {
        return new CopyOnWriteArrayList<>((List<?>) ofJvm);
    }

    /// Starts with the standard levels, which register themselves once per JVM.
    @OwnField("java.util.logging.Level$KnownLevel.intToLevels")
    @OwnField("java.util.logging.Level$KnownLevel.nameToLevels")
    static Object levels(Object ofJvm) {
        var levels = new HashMap<Object, Object>();
        for (var entry : ((Map<?, ?>) ofJvm).entrySet()) {
            levels.put(entry.getKey(), new ArrayList<>((List<?>) entry.getValue()));
        }
        return levels;
    }

    /// Containers that start empty, created with their no-argument constructor.
    @OwnField("java.net.InetAddress.cache")
    @OwnField("jdk.internal.misc.Signal.handlers")
    @OwnField("jdk.internal.misc.Signal.signals")
    @OwnField("java.net.InetAddress.expirySet")
    @OwnField("java.net.URL.handlers")
    @OwnField("java.net.URLConnection.handlers")
    @OwnField("javax.management.MBeanServerFactory.mBeanServerList")
    @OwnField("sun.nio.ch.FileLockTable.lockMap")
    @OwnField("sun.net.www.http.HttpClient.kac")
    @OwnField("sun.net.www.protocol.http.AuthenticationInfo.requests")
    static Object empty(Object ofJvm) {
        return JdkReflection.newInstance(ofJvm.getClass());
    }

    @OwnField("java.io.DeleteOnExitHook.files")
    static Object noFiles(Object ofJvm) {
        return new LinkedHashSet<String>();
    }

    @OwnField("java.lang.ApplicationShutdownHooks.hooks")
    static Object noHooks(Object ofJvm) {
        return new IdentityHashMap<Thread, Thread>();
    }

    /// Counters, such as those in thread names.
    @OwnField("java.lang.reflect.Proxy$ProxyBuilder.counter")
    @OwnField("java.util.Timer.nextSerialNumber")
    @OwnField("java.util.concurrent.ThreadLocalRandom.probeGenerator")
    static AtomicInteger fromZero(Object ofJvm) {
        return new AtomicInteger();
    }

    @OwnField("java.util.concurrent.Executors$DefaultThreadFactory.poolNumber")
    static AtomicInteger fromOne(Object ofJvm) {
        return new AtomicInteger(1);
    }

    @OwnField("java.lang.reflect.Proxy$ProxyBuilder.nextUniqueNumber")
    @OwnField("java.util.logging.LogRecord.globalSequenceNumber")
    @OwnField("jdk.internal.net.http.HttpClientImpl.CLIENT_IDS")
    static AtomicLong fromLongZero(Object ofJvm) {
        return new AtomicLong();
    }

    /// The seed sources of random generators that are created without a seed.
    @OwnField("java.util.Random.seedUniquifier")
    @OwnField("java.util.SplittableRandom.defaultGen")
    @OwnField("java.util.concurrent.ThreadLocalRandom.seeder")
    @OwnField("jdk.internal.random.L128X1024MixRandom.defaultGen")
    @OwnField("jdk.internal.random.L128X128MixRandom.defaultGen")
    @OwnField("jdk.internal.random.L128X256MixRandom.defaultGen")
    @OwnField("jdk.internal.random.L32X64MixRandom.defaultGen")
    @OwnField("jdk.internal.random.L64X1024MixRandom.defaultGen")
    @OwnField("jdk.internal.random.L64X128MixRandom.defaultGen")
    @OwnField("jdk.internal.random.L64X128StarStarRandom.defaultGen")
    @OwnField("jdk.internal.random.L64X256MixRandom.defaultGen")
    @OwnField("jdk.internal.random.Xoroshiro128PlusPlus.defaultGen")
    @OwnField("jdk.internal.random.Xoshiro256PlusPlus.DEFAULT_GEN")
    static AtomicLong seed(Object ofJvm) {
        return new AtomicLong(ProgramThreads.jvm().randomLong());
    }

    /// Backs `Math.random()` and `Collections.shuffle(list)`.
    @OwnField("java.lang.Math$RandomNumberGeneratorHolder.randomNumberGenerator")
    @OwnField("java.lang.StrictMath$RandomNumberGeneratorHolder.randomNumberGenerator")
    @OwnField("java.util.Collections.r")
    static Random random(Object ofJvm) {
        return new Random(ProgramThreads.jvm().randomLong());
    }

    @OwnField("java.util.concurrent.ForkJoinPool.common")
    static ForkJoinPool commonPool(Object ofJvm) {
        return ProgramPools.createCommonPool();
    }

    @OwnField("java.util.concurrent.CompletableFuture.ASYNC_POOL")
    static ForkJoinPool asyncPool(Object ofJvm) {
        return ForkJoinPool.commonPool();
    }

    @OwnField("java.util.logging.LogManager.manager")
    static Object logManager(Object ofJvm) {
        return JdkReflection.call(
                JdkReflection.type("java.util.logging.LogManager"), "initLogManager");
    }
}
