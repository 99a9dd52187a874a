package io.faultline.driver;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Runs the setup requests that precede the HTTP test client's operations, such as a registration
/// and a login. They are repeated when the service responds with status 401.
final class SessionSetup {
    private final List<DriverArguments> setupRequests;
    private final SavedValues savedValues;

    /// The steps that have succeeded once. A service may refuse them later, as a second
    /// registration.
    private final Set<DriverArguments> succeededSteps = new HashSet<>();

    private final boolean isRestart;
    private int completionCount;

    /// Sends a request without any set-up, and returns the body of a successful response.
    @FunctionalInterface
    interface Sender {
        String send(DriverArguments request) throws RequestException, InterruptedException;
    }

    /// @param isRestart whether an earlier process of the client may have run the steps
    SessionSetup(DriverArguments settings, boolean isRestart) {
        this.isRestart = isRestart;
        setupRequests =
                settings.spaceSeparatedValues("steps").stream().map(settings::section).toList();
        savedValues =
                new SavedValues(
                        setupRequests.stream()
                                .flatMap(it -> it.section("save").values().keySet().stream())
                                .toList());
    }

    boolean isEmpty() {
        return setupRequests.isEmpty();
    }

    SavedValues savedValues() {
        return savedValues;
    }

    /// Runs the steps, unless they have run since the caller last saw them complete.
    ///
    /// @param known the result of the caller's last call; 0 to run them only if they never have
    /// @return how often they have completed
    synchronized int runUnlessCompletedSince(int known, Sender sender)
            throws RequestException, InterruptedException {
        if (completionCount == known) {
            for (var step : setupRequests) {
                runStep(step, sender);
            }
            completionCount++;
        }
        return completionCount;
    }

    private void runStep(DriverArguments step, Sender sender)
            throws RequestException, InterruptedException {
        var wanted = step.section("save").values();
        try {
            var body = sender.send(step);
            for (var each : wanted.entrySet()) {
                savedValues.put(
                        each.getKey(),
                        SavedValues.selectFirstValue(body, each.getKey(), each.getValue()));
            }
            succeededSteps.add(step);
        } catch (RequestException e) {
            boolean isRepeated = succeededSteps.contains(step) || isRestart && wanted.isEmpty();
            if (!isRepeated || e.reason() != RequestException.Cause.REJECTED) {
                // The operation that needed the set-up was never sent.
                throw new RequestException(e.reason(), "setup: " + e.getMessage(), true);
            }
        }
    }
}
