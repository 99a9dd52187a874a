package io.faultline.scenario.format;

import java.util.List;
import java.util.Optional;

/// A version of the scenario file format, described by how it differs from the newest version. It
/// lets older files keep their meaning when settings are added or defaults change.
///
/// @param name the version as files declare it
/// @param newestName the newest version, which the settings records describe
/// @param formerDefaults the differences from the newest version
public record FormatVersion(String name, String newestName, List<FormerDefault> formerDefaults) {

    public FormatVersion {
        formerDefaults = List.copyOf(formerDefaults);
    }

    /// The newest or only version of a format.
    public static FormatVersion newest(String name) {
        return new FormatVersion(name, name, List.of());
    }

    public boolean isNewest() {
        return name.equals(newestName);
    }

    Optional<FormerDefault> formerDefaults(Component component) {
        return formerDefaults.isEmpty()
                ? Optional.empty()
                : formerDefaults.stream().filter(row -> row.appliesTo(component)).findFirst();
    }

    /// Whether files of this version may give a setting.
    boolean supportsSetting(Component component) {
        return formerDefaults(component).filter(FormerDefault::isAbsentInOlderVersion).isEmpty();
    }

    /// A setting's default in this version, in file syntax; empty if it has none.
    String defaultValue(Component component) {
        return formerDefaults(component).map(FormerDefault::value).orElse(component.byDefault());
    }
}
