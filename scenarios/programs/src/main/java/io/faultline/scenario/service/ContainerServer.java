package io.faultline.scenario.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/// What the settings of a container tell a client about the database server in it. The official
/// images create their accounts from well-known variables.
///
/// @param kindFromImageName the server that the name of its image suggests
/// @param command its arguments
public record ContainerServer(
        Optional<ServiceKind> kindFromImageName,
        Map<String, String> environment,
        List<String> command) {

    private static final List<String> FILE_VARIABLES =
            List.of("_PASSWORD_FILE", "_USER_FILE", "_USERNAME_FILE");

    /// @param password empty if the server asks for none
    public record Account(String user, Optional<String> password) {}

    /// The same with the value of each `NAME_FILE` as `NAME`, as the entry points of the official
    /// images read it.
    ///
    /// @param sourcesByTarget the bind mounts of the container
    public ContainerServer withSecretFiles(SortedMap<String, String> sourcesByTarget) {
        var all = new HashMap<>(environment);
        environment.forEach((name, file) -> {
            if (FILE_VARIABLES.stream().anyMatch(name::endsWith)) {
                sourcesByTarget.reversed().entrySet().stream()
                        .filter(it ->
                                (file + "/").startsWith(it.getKey() + "/")
                                        && !file.contains("/../"))
                        .findFirst()
                        .flatMap(it ->
                                readSecret(
                                        Path.of(
                                                it.getValue()
                                                        + file.substring(it.getKey().length()))))
                        .ifPresent(it ->
                                all.putIfAbsent(name.substring(0, name.lastIndexOf('_')), it));
            }
        });
        return new ContainerServer(kindFromImageName, all, command);
    }

    /// The shell drops the final line feeds.
    private static Optional<String> readSecret(Path file) {
        try {
            return Optional.of(Files.readString(file).replaceFirst("\n+\\z", ""));
        } catch (IOException _) {
            return Optional.empty(); // The entry point fails on it too, and says why.
        }
    }

    /// The kind of server. An application may have the same variables as its database, so only one
    /// that nothing else needs tells an image with another name.
    public Optional<ServiceKind> kind() {
        return kindFromImageName.or(() ->
                firstSetVariable(
                                "MYSQL_ROOT_PASSWORD",
                                "MARIADB_ROOT_PASSWORD",
                                "MYSQL_ALLOW_EMPTY_PASSWORD",
                                "MYSQL_RANDOM_ROOT_PASSWORD")
                        .map(_ -> ServiceKind.MARIADB));
    }

    /// The accounts that the image creates, the one with the most rights first.
    public List<Account> accounts(ServiceKind kind) {
        return switch (kind) {
            case POSTGRES -> {
                var user =
                        firstSetVariable("POSTGRES_USER", "POSTGRESQL_USERNAME").orElse("postgres");
                var password = firstSetVariable("POSTGRES_PASSWORD", "POSTGRESQL_PASSWORD");
                yield List.of(new Account(user, password));
            }
            case MARIADB -> {
                var rootPassword = firstSetVariable("MARIADB_ROOT_PASSWORD", "MYSQL_ROOT_PASSWORD");
                var root = new Account("root", rootPassword);
                var password = firstSetVariable("MARIADB_PASSWORD", "MYSQL_PASSWORD");
                var user =
                        firstSetVariable("MARIADB_USER", "MYSQL_USER")
                                .map(it -> new Account(it, password));
                if (user.isEmpty()) {
                    yield List.of(root);
                }
                yield rootPassword.isPresent() ? List.of(root, user.get()) : List.of(user.get());
            }
            case MONGODB ->
                    firstSetVariable("MONGO_INITDB_ROOT_USERNAME")
                            .map(it ->
                                    new Account(it, firstSetVariable("MONGO_INITDB_ROOT_PASSWORD")))
                            .stream()
                            .toList();
            case REDIS, VALKEY -> List.of(new Account("default", redisPasswordOption()));
            case KAFKA, ZOOKEEPER, ETCD -> List.of();
        };
    }

    private Optional<String> redisPasswordOption() {
        int at = command.indexOf("--requirepass");
        return at < 0 ? Optional.empty() : command.stream().skip(at + 1).findFirst();
    }

    private Optional<String> firstSetVariable(String... names) {
        return Stream.of(names)
                .map(environment::get)
                .filter(it -> it != null && !it.isEmpty())
                .findFirst();
    }
}
