package io.faultline.scenario.format;

import java.util.List;
import java.util.Optional;

/// A version of the scenario file format, described by how it differs from the newest version. It
/// lets older files keep their meaning when settings are added or defaults change.
///
/// @param name the version as files declare it
/// @param today the newest version, which the settings records describe
/// @param former the differences from the newest version
public record FormatVersion(String name, String today, List<FormerDefault> former) {

    public FormatVersion {
        former = List.copyOf(former);
    }

    /// The newest or only version of a format.
    public static FormatVersion newest(String name) {
        return new FormatVersion(name, name, List.of());
    }

    public boolean isNewest() {
        return name.equals(today);
    }

    Optional<FormerDefault> former(Component component) {
        return former.isEmpty()
                ? Optional.empty()
                : former.stream().filter(row -> row.isOf(component)).findFirst();
    }

    /// Whether files of this version may give a setting.
    boolean has(Component component) {
        return former(component).filter(FormerDefault::isNew).isEmpty();
    }

    /// A setting's default in this version, in file syntax; empty if it has none.
    String byDefault(Component component) {
        return former(component).map(FormerDefault::value).orElse(component.byDefault());
    }
}
