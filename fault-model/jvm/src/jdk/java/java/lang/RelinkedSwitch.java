package java.lang;

import java.lang.invoke.CallSite;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.invoke.MethodType;
import java.lang.invoke.MutableCallSite;
import java.lang.runtime.SwitchBootstraps;
import java.util.function.Supplier;

/// The `invokedynamic` bootstrap methods for a `switch` over enum constants in a class that is
/// reused across simulated processes. The JDK's call site caches the constants, which each process
/// creates again, so the site is relinked for each process.
public final class RelinkedSwitch {

    private final Supplier<CallSite> bootstrap;
    private final MutableCallSite site;

    private RelinkedSwitch(Supplier<CallSite> bootstrap) {
        this.bootstrap = bootstrap;
        this.site = new MutableCallSite(bootstrap.get().getTarget());
    }

    public static CallSite enumSwitch(
            Lookup caller, String name, MethodType type, Object... labels) {
        return createCallSite(
                caller, () -> SwitchBootstraps.enumSwitch(caller, name, type, labels));
    }

    public static CallSite typeSwitch(
            Lookup caller, String name, MethodType type, Object... labels) {
        return createCallSite(
                caller, () -> SwitchBootstraps.typeSwitch(caller, name, type, labels));
    }

    private static CallSite createCallSite(Lookup caller, Supplier<CallSite> bootstrap) {
        var relinked = new RelinkedSwitch(bootstrap);
        var loader = caller.lookupClass().getClassLoader();
        if (loader.faultlineReuse instanceof ReusedLoader reused) {
            reused.add(relinked);
        }
        return relinked.site;
    }

    void relink() {
        site.setTarget(bootstrap.get().getTarget());
    }
}
