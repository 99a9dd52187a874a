package java.lang.reflect;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.access.JavaLangAccess;
import jdk.internal.vm.annotation.Hidden;

import java.security.ProtectionDomain;
import java.util.List;

/// Gives dynamic proxy classes deterministic names. Each simulated process numbers its own.
///
/// The proxies of the JDK's class loaders are shared by all processes and runs, so their names must
/// not depend on which process asked first, or in which order.
public final class ProgramProxies {

    /// Above the number of proxies that any process defines.
    private static final long FIRST_SHARED_NUMBER = 1_000_000;

    private ProgramProxies() {}

    private static boolean isBootOrPlatformLoader(ClassLoader loader) {
        return loader == null || loader == ClassLoader.getPlatformClassLoader();
    }

    /// The module of shared proxies is `jdk.proxy0`; the JDK counts from 1.
    @InPlaceOf(Proxy.ProxyBuilder.class)
    public static Module getDynamicModule(ClassLoader loader) {
        if (!isBootOrPlatformLoader(loader)) {
            return Proxy.ProxyBuilder.getDynamicModule(loader);
        }
        ProgramThreads.enterInitialiser();
        int count = Proxy.ProxyBuilder.counter.getAndSet(-1);
        try {
            return Proxy.ProxyBuilder.getDynamicModule(loader);
        } finally {
            Proxy.ProxyBuilder.counter.set(count);
            ProgramThreads.exitInitialiser();
        }
    }

    /// The number of a shared proxy is a hash of its interfaces.
    @InPlaceOf(Proxy.ProxyBuilder.class)
    public static Class<?> defineProxyClass(
            Proxy.ProxyBuilder.ProxyClassContext context, List<Class<?>> interfaces) {
        if (!isBootOrPlatformLoader(context.module().getClassLoader())) {
            return Proxy.ProxyBuilder.defineProxyClass(context, interfaces);
        }
        ProgramThreads.enterInitialiser();
        long number =
                FIRST_SHARED_NUMBER + Integer.toUnsignedLong(interfaces.toString().hashCode());
        long next = Proxy.ProxyBuilder.nextUniqueNumber.getAndSet(number);
        try {
            return Proxy.ProxyBuilder.defineProxyClass(context, interfaces);
        } finally {
            Proxy.ProxyBuilder.nextUniqueNumber.set(next);
            ProgramThreads.exitInitialiser();
        }
    }

    /// Generates a proxy class under its [internal name][ProxyNames].
    @Hidden
    @InPlaceOf(value = ProxyGenerator.class, in = "java.lang.reflect.Proxy")
    public static byte[] generateProxyClass(
            ClassLoader loader, String name, List<Class<?>> interfaces, int flags) {
        var internal = ProxyNames.chooseInternalName(loader, name, interfaces);
        return ProxyGenerator.generateProxyClass(loader, internal, interfaces, flags);
    }

    @Hidden
    @InPlaceOf(value = JavaLangAccess.class, in = "java.lang.reflect.Proxy")
    public static Class<?> defineClass(
            JavaLangAccess access,
            ClassLoader loader,
            String name,
            byte[] bytes,
            ProtectionDomain domain,
            String source) {
        var internal = ProxyNames.internalNameOf(loader, name);
        var type = access.defineClass(loader, internal, bytes, domain, source);
        if (!internal.equals(name)) {
            ProxyNames.rename(type, name);
        }
        return type;
    }
}
