package io.faultline.report.invariant.history;

import io.faultline.model.history.Operation;
import io.faultline.report.text.Quantity;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Checks that transfers neither create nor destroy money, as in Jepsen's bank test. The expected
/// total is that of a read before the first transfer.
final class ConservedTotal {

    private static final int MAX_CITED_TRANSFERS = 4;

    /// Adding numbers with larger exponents could exhaust the memory.
    private static final int MAX_SCALE = 100;

    private final List<Anomaly> anomalies = new ArrayList<>();
    private final List<String> inconclusiveReasons = new ArrayList<>();
    private final List<String> successMessages = new ArrayList<>();

    private ConservedTotal() {}

    static HistoryCheckResult check(ClientHistory log) {
        var check = new ConservedTotal();
        log.histories(ObjectHistory.Type.BANK).forEach(check::checkBank);
        if (check.successMessages.isEmpty()) {
            check.inconclusiveReasons.add(
                    "no client reported a 'transfer', so nothing was checked");
        }
        return HistoryCheckResult.of(
                check.anomalies,
                log.incompletenessReason().or(() -> check.inconclusiveReasons.stream().findFirst()),
                String.join("; ", check.successMessages));
    }

    /// The sum of numbers that are separated by spaces; empty if there is anything else.
    static Optional<BigDecimal> sumBalances(String balances) {
        try {
            var numbers =
                    Stream.of(balances.split(" "))
                            .filter(it -> !it.isEmpty())
                            .map(BigDecimal::new)
                            .toList();
            return numbers.stream().anyMatch(it -> Math.abs(it.scale()) > MAX_SCALE)
                    ? Optional.empty()
                    : Optional.of(numbers.stream().reduce(BigDecimal.ZERO, BigDecimal::add));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static BigDecimal sumBalances(Call read) {
        return sumBalances(read.result()).orElseThrow();
    }

    private void checkBank(ObjectHistory bank) {
        var transfers = bank.callsOf(Operation.TRANSFER);
        if (transfers.isEmpty()) {
            return;
        }
        var reads =
                bank.answeredCalls(Operation.BALANCES).stream()
                        .sorted(Comparator.comparingInt(Call::responseIndex))
                        .toList();
        var initial =
                reads.reversed().stream()
                        .filter(it -> it.responseIndex() < transfers.getFirst().invocationIndex())
                        .findFirst();
        if (initial.isEmpty()) {
            inconclusiveReasons.add(
                    "the balances of '%s' were not read before the first transfer, so their total is unknown"
                            .formatted(bank.object()));
            return;
        }
        var first = initial.get();
        var later =
                reads.stream().filter(it -> it.responseIndex() > first.responseIndex()).toList();
        var correct = first;
        for (var read : later) {
            if (sumBalances(read).compareTo(sumBalances(first)) != 0) {
                anomalies.add(wrongTotalAnomaly(read, correct, transfers));
                break;
            }
            correct = read;
        }
        if (later.stream().allMatch(it -> it.result().equals(first.result()))) {
            inconclusiveReasons.add(
                    "no read of '%s' showed the effect of a transfer".formatted(bank.object()));
        }
        successMessages.add(
                "the total of '%s' was %s in all %s (%s)"
                        .formatted(
                                bank.object(),
                                sumBalances(first).toPlainString(),
                                Quantity.count(later.size() + 1, "read"),
                                Quantity.count(
                                        bank.answeredCalls(Operation.TRANSFER).size(),
                                        "transfer")));
    }

    /// Names the last correct read, and the latest transfers that may have taken effect since.
    private static Anomaly wrongTotalAnomaly(Call read, Call correct, List<Call> transfers) {
        var suspects =
                transfers.reversed().stream()
                        .filter(it ->
                                it.invocationIndex() < read.responseIndex()
                                        && it.responseIndex() > correct.invocationIndex())
                        .limit(MAX_CITED_TRANSFERS);
        return Anomaly.of(
                read,
                Stream.concat(Stream.of(correct), suspects).toList(),
                "the total of '%s' is %s instead of %s: %s"
                        .formatted(
                                read.object(),
                                sumBalances(read).toPlainString(),
                                sumBalances(correct).toPlainString(),
                                read.describe()));
    }
}
