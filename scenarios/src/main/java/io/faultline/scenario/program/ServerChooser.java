package io.faultline.scenario.program;

import io.faultline.scenario.service.ServerSettings;
import io.faultline.supervisor.Supervisor;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Decides whether a backing service runs as the real native server or as Faultline's Java
/// substitute. Tries to find and initialise the real server, and falls back to the substitute if
/// that fails and the scenario allows it. The choice is cached per [ServerRequest].
final class ServerChooser {
    private static final Map<ServerRequest, ServerChoice> CHOICE_CACHE =
            new HashMap<>(); // never iterated

    /// Whether this machine can run native programs at all.
    private static final class Support {
        private static final Optional<String> UNSUPPORTED_REASON = Supervisor.unsupportedReason();
    }

    private ServerChooser() {}

    static synchronized ServerChoice choose(ServerRequest request) {
        return CHOICE_CACHE.computeIfAbsent(
                request,
                _ ->
                        choose(
                                request,
                                new ServerFinder(ServerChooser::reportProgress),
                                ServerChooser::whyNativeUnsupported,
                                ServerChooser::reportProgress));
    }

    /// Why this machine cannot run native programs, and the remedy.
    static Optional<String> whyNativeUnsupported() {
        return Support.UNSUPPORTED_REASON;
    }

    private static void reportProgress(String progress) {
        System.err.println("faultline: " + progress);
    }

    /// @param support supplies the reason why this machine cannot run native programs, if any
    static ServerChoice choose(
            ServerRequest request,
            ServerFinder finder,
            Supplier<Optional<String>> support,
            Consumer<String> progress) {
        if (request.settings().substitute() == ServerSettings.SubstituteUse.ALWAYS) {
            return new ServerChoice.Substituted(Optional.empty());
        }
        var product = request.server().installationSource().preferredProduct();
        try {
            var obstacle = support.get();
            if (obstacle.isPresent()) {
                throw new IllegalArgumentException(
                        "the real " + product + " cannot run here: " + obstacle.get());
            }
            return new DataTemplate(
                            request,
                            finder.find(request.server().installationSource(), request.settings()),
                            progress)
                    .prepareServer();
        } catch (IllegalArgumentException e) {
            if (!request.allowsSubstitute()) {
                throw e;
            }
            progress.accept("using the substitute for " + product + ", because " + e.getMessage());
            return new ServerChoice.Substituted(Optional.of(e.getMessage()));
        }
    }
}
