package io.faultline.supervisor;

import io.faultline.linux.abi.AddressFamily;
import io.faultline.linux.abi.Facility;
import io.faultline.linux.abi.FcntlCommand;
import io.faultline.linux.abi.Feature;
import io.faultline.linux.abi.Flag;
import io.faultline.linux.abi.FutexOperation;
import io.faultline.linux.abi.Ioctl;
import io.faultline.linux.abi.PrctlOption;
import io.faultline.linux.abi.Resource;
import io.faultline.linux.abi.SocketOption;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// Everything that a native program can ask of Linux, with how far the supervisor simulates it.
/// `docs/reference/linux.md` is generated from these tables.
public final class SupportTables {
    private SupportTables() {}

    /// The tables by title, in the order of the reference page.
    public static SequencedMap<String, List<Feature>> tablesByTitle() {
        var tables = new LinkedHashMap<String, List<Feature>>();
        tables.put("System calls", CallSupport.features());
        tables.put("Flags", List.of(Flag.values()));
        tables.put("Address families", AddressFamily.TABLE.featuresAndUnlistedEntry());
        tables.put("Socket options", SocketOption.TABLE.featuresAndUnlistedEntry());
        tables.put("ioctl requests", Ioctl.TABLE.featuresAndUnlistedEntry());
        tables.put("fcntl commands", FcntlCommand.TABLE.featuresAndUnlistedEntry());
        tables.put("prctl options", PrctlOption.TABLE.featuresAndUnlistedEntry());
        tables.put("futex operations", FutexOperation.TABLE.featuresAndUnlistedEntry());
        tables.put("Resource limits", List.of(Resource.values()));
        tables.put("Generated files", SystemFiles.features());
        tables.put("Other facilities", List.of(Facility.values()));
        return tables;
    }

    /// Whether a name is that of a feature, or has the form of an unlisted one such as
    /// `ioctl:0x8916`. A feature that works counts too, so that a scenario stays valid once
    /// Faultline supports it.
    public static boolean isFeatureName(String name) {
        var general =
                name.startsWith("/proc/")
                        ? "/proc/FILE"
                        : name.replaceFirst(":0x\\p{XDigit}+$", ":NUMBER");
        return tablesByTitle().values().stream()
                .flatMap(List::stream)
                .anyMatch(it -> it.name().equals(general));
    }
}
