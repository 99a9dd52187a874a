package io.faultline.report.impact;

import io.faultline.report.text.Quantity;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Formats the [Impact] of one run as an [ImpactTable] of human-readable text.
public final class ImpactWording {

    private static final MathContext THREE_DIGITS = new MathContext(3);
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000_000_000;

    private ImpactWording() {}

    /// A row for each fault, and the totals.
    public static ImpactTable table(Impact impact) {
        var totals =
                "availability %s; %s%s; %s"
                        .formatted(
                                percent(impact.availability()),
                                longest(impact),
                                requests(impact.failedRequests(), impact.requests()),
                                impact.lost().isNone()
                                        ? "no data lost"
                                        : "lost " + loss(impact.lost()));
        return new ImpactTable(
                impact.faults().stream().map(fault -> row(fault, impact)).toList(),
                List.of(totals));
    }

    private static String longest(Impact impact) {
        return impact.longestOutage().isZero()
                ? "no outage"
                : "longest outage %s (SLO %s %s)"
                        .formatted(
                                time(impact.longestOutage()),
                                time(impact.slo()),
                                impact.exceedsSlo() ? "exceeded" : "met");
    }

    static String requests(long failed, long all) {
        return all == 0 ? "" : "; " + Quantity.count(failed, "request") + " failed";
    }

    private static ImpactTable.Row row(FaultImpact fault, Impact impact) {
        var name =
                name(fault.kind(), fault.target())
                        + fault.lasted().map(span -> " for " + time(span)).orElse("");
        boolean isOut = fault.shards() > 0;
        return new ImpactTable.Row(
                key(fault.fault(), fault.kind()),
                fault.times() > 1 ? Quantity.count(fault.times()) + " × " + name : name,
                List.of(
                        detected(fault),
                        fault.fault().isPresent() && fault.timesEffective() == 0
                                ? "no effect"
                                : back(
                                        fault.serviceBack(),
                                        fault.serviceBackAfter()
                                                .map(ImpactWording::time)
                                                .orElse("")),
                        Quantity.count(fault.shards()) + " of " + Quantity.count(impact.shards()),
                        isOut
                                ? (fault.outages() > 1 ? "≤ " : "") + time(fault.longestOutage())
                                : "",
                        fault.leaderless().map(ImpactWording::time).orElse(""),
                        impact.requests() == 0 ? "" : Quantity.count(fault.failedRequests())),
                notes(fault));
    }

    static String key(Optional<Integer> fault, String kind) {
        return fault.map(position -> position + " " + kind).orElse(kind);
    }

    private static List<String> notes(FaultImpact fault) {
        var notes = new ArrayList<String>();
        if (fault.times() == 1 && fault.shardsDown() > fault.shards()) {
            notes.add(
                    "took down %s, %s of them without an outage"
                            .formatted(
                                    Quantity.count(fault.shardsDown(), "shard"),
                                    Quantity.count(fault.shardsDown() - fault.shards())));
        }
        if (!fault.lost().isNone()) {
            notes.add("lost " + loss(fault.lost()));
        }
        return notes;
    }

    static String name(String kind, String target) {
        return target.isEmpty() ? kind : kind + " " + target;
    }

    private static String detected(FaultImpact fault) {
        if (fault.timesDetected() == 0) {
            return fault.timesEffective() == 0 ? "" : "no";
        }
        var first = time(fault.detectedMin().orElseThrow());
        var last = time(fault.detectedMax().orElseThrow());
        return (first.equals(last) ? first : first + "–" + last)
                + (fault.timesDetected() < fault.times()
                        ? " (" + Quantity.count(fault.timesDetected()) + "×)"
                        : "");
    }

    /// @param after the formatted time until service returned
    static String back(ServiceBack how, String after) {
        return switch (how) {
            case UNINTERRUPTED -> "no outage";
            case RECOVERED -> "after " + after;
            case FAULT_ENDED -> after.equals("0s") ? "when fault ends" : "fault end + " + after;
            case OVERLAPPED -> "next fault hit";
            case NEVER -> "never";
        };
    }

    static String loss(DataLoss lost) {
        var parts = new ArrayList<String>();
        if (lost.buckets() > 0) {
            parts.add(Quantity.count(lost.buckets(), "bucket"));
        }
        if (lost.keys() > 0) {
            parts.add(Quantity.count(lost.keys(), "key"));
        }
        if (lost.acknowledged() > 0) {
            parts.add(Quantity.count(lost.acknowledged(), "acknowledged write"));
        }
        if (lost.writes().isPositive()) {
            parts.add("up to " + time(lost.writes()) + " of writes");
        }
        if (lost.work().isPositive()) {
            parts.add("up to " + time(lost.work()) + " of work");
        }
        return String.join(", ", parts);
    }

    /// Rounded down, so that only a run without any outage has 100 %.
    static String percent(double fraction) {
        return BigDecimal.valueOf(fraction)
                        .round(new MathContext(12))
                        .movePointRight(2)
                        .setScale(fraction > 0.999 ? 4 : 2, RoundingMode.DOWN)
                        .stripTrailingZeros()
                        .toPlainString()
                + " %";
    }

    static String time(Duration span) {
        return time(span.toNanos());
    }

    /// Three significant digits, and whole seconds from 100 s on.
    static String time(long nanos) {
        long rounded = BigDecimal.valueOf(nanos).round(THREE_DIGITS).longValue();
        if (rounded >= 100 * SECOND) {
            return Math.round((double) nanos / SECOND) + "s";
        }
        return rounded < SECOND
                ? Quantity.time(rounded)
                : BigDecimal.valueOf(rounded / MILLI, 3).stripTrailingZeros().toPlainString() + "s";
    }
}
