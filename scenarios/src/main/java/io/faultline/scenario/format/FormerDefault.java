package io.faultline.scenario.format;

/// The default that a setting had in an older [FormatVersion] of scenario files, where it differs
/// from the current default. It applies when a file of that version omits the setting.
///
/// @param declaringRecord the record that declares the setting; the default applies wherever this
///   type is used: in a scenario, in a preset, or in a kind that shares its settings
/// @param key the setting
/// @param value the old default in file syntax; empty if there was none
/// @param isAbsentInOlderVersion whether the older version lacks the setting, so that neither a
///   file nor a preset can set it
public record FormerDefault(
        Class<? extends Record> declaringRecord,
        String key,
        String value,
        boolean isAbsentInOlderVersion) {

    /// A setting whose default has changed.
    public static FormerDefault ofChangedSetting(
            Class<? extends Record> record, String key, String value) {
        return new FormerDefault(record, key, value, false);
    }

    /// A setting that the older version lacks.
    ///
    /// @param value the value that reproduces the older version's behaviour
    public static FormerDefault ofAddedSetting(
            Class<? extends Record> record, String key, String value) {
        return new FormerDefault(record, key, value, true);
    }

    /// A setting that the older version lacks, and that has no effect when omitted.
    public static FormerDefault ofAddedSetting(Class<? extends Record> record, String key) {
        return ofAddedSetting(record, key, "");
    }

    boolean appliesTo(Component component) {
        return component.owner() == declaringRecord && component.name().equals(key);
    }
}
