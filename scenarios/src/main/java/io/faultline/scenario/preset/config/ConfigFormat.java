package io.faultline.scenario.preset.config;

import java.util.List;
import java.util.Optional;

/// The formats of real systems' configuration files from which presets can read parameters. Detects
/// a file's format and dispatches to the matching parser.
public enum ConfigFormat {
    YAML,
    JSON,
    XML,
    PROPERTIES,
    HOCON,
    HCL,
    INI,
    REDIS,
    CUTTLEFISH,
    ERLANG,
    SHELL;

    /// Parses a file and its includes. Later entries override earlier ones.
    ///
    /// @throws ConfigException if the file is not valid in this format
    public List<ConfigEntry> read(ConfigFile file) {
        return switch (this) {
            case YAML -> YamlConfig.read(file);
            case JSON -> JsonConfig.read(file);
            case XML -> XmlConfig.read(file);
            case PROPERTIES -> PropertiesConfig.read(file);
            case HOCON -> HoconConfig.read(file);
            case HCL -> HclConfig.read(file);
            case INI -> IniConfig.read(file);
            case REDIS -> RedisConfig.read(file);
            case CUTTLEFISH -> CuttlefishConfig.read(file);
            case ERLANG -> ErlangConfig.read(file);
            case SHELL -> ShellConfig.read(file);
        };
    }

    /// The format of a file, by its extension or else by its first line.
    ///
    /// @param usual the format of the system's main configuration file
    public static ConfigFormat detect(ConfigFile file, ConfigFormat usual) {
        return byExtension(file.extension()).orElseGet(() -> byContent(file, usual));
    }

    /// Whether a file's extension determines its format.
    public static boolean isDeterminedByExtension(ConfigFile file) {
        return byExtension(file.extension()).isPresent();
    }

    private static Optional<ConfigFormat> byExtension(String extension) {
        return Optional.ofNullable(
                switch (extension) {
                    case "yaml", "yml" -> YAML;
                    case "json" -> JSON;
                    case "xml" -> XML;
                    case "properties" -> PROPERTIES;
                    case "hcl" -> HCL;
                    case "env", "sh", "options", "service", "dockerfile" -> SHELL;
                    default -> null;
                });
    }

    private static ConfigFormat byContent(ConfigFile file, ConfigFormat usual) {
        var first =
                file.lines().stream()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                        .findFirst()
                        .orElse("");
        if (first.startsWith("<")) {
            return XML;
        } else if (file.text().startsWith("#!") || looksLikeShellOrSystemd(first)) {
            return SHELL;
        } else if (usual == CUTTLEFISH && (first.startsWith("[") || first.startsWith("%"))) {
            return ERLANG;
        } else if (first.startsWith("{") && usual != HOCON && usual != HCL) {
            return JSON;
        }
        return usual;
    }

    /// Whether a line is a variable, a command-line option, a command with one, or the beginning of
    /// a systemd unit.
    private static boolean looksLikeShellOrSystemd(String line) {
        int equals = line.indexOf('=');
        boolean isVariable =
                equals > 0
                        && line.chars()
                                .limit(equals)
                                .allMatch(c ->
                                        c == '_'
                                                || Character.isUpperCase(c)
                                                || Character.isDigit(c));
        boolean isOption =
                line.startsWith("-") && !line.startsWith("---") && !line.startsWith("- ");
        var words = line.split(" +", 3);
        boolean isCommand =
                words.length > 1
                        && Character.isLetter(words[0].charAt(words[0].length() - 1))
                        && (words[1].startsWith("--")
                                || words[1].startsWith("-D")
                                || words[1].equals("\\"));
        return isVariable
                || isOption
                || isCommand
                || line.startsWith("export ")
                || line.equals("[Unit]")
                || line.equals("[Service]");
    }
}
