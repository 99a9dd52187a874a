package io.faultline.scenario.sweep;

import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.LineDelimiter;

import io.faultline.model.Kind;
import io.faultline.report.metric.Frequency;
import io.faultline.report.metric.Measurement;
import io.faultline.report.metric.Ratio;
import io.faultline.report.metric.Samples;
import io.faultline.report.metric.Statistic;
import io.faultline.report.verdict.Answer;
import io.faultline.scenario.campaign.RunLog;
import io.faultline.scenario.format.CsvFormulaEscaping;
import io.faultline.scenario.format.Problems;
import io.faultline.scenario.format.Yaml;
import io.faultline.scenario.format.Yaml.Scalar;
import io.faultline.scenario.format.YamlReader;
import io.faultline.scenario.sweep.SweepCells.Found;
import io.faultline.scenario.sweep.SweepCells.Number;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/// What a sweep has found as tables for spreadsheets and data frames (RFC 4180, but with a line
/// feed at the end of each line): `runs.csv`, `cells.csv` and `samples.csv`.
/// docs/reference/files.md describes them. A text that a spreadsheet would calculate has an
/// apostrophe before it.
///
/// @param plan what was run
/// @param log its runs
/// @param cells what they have found
public record SweepTables(ParameterSweep.Plan plan, RunLog log, SweepCells cells) {

    /// `runs.csv`.
    public void writeRuns(OutputStream out) throws IOException {
        var csv = writer(out);
        var head = new ArrayList<>(List.of("cell"));
        head.addAll(plan.variedPaths());
        head.addAll(List.of("seed", "answer", "exit_code", "signature", "fingerprint"));
        head.addAll(cells.names());
        line(csv, head);
        for (var found : cells.all()) {
            for (var row : found.rows()) {
                var line = start(found);
                line.add("" + row.seed());
                line.add(Kind.name(row.answer()));
                line.add("" + row.exitCode());
                line.add(row.signature());
                line.add(row.fingerprint());
                cells.names().forEach(name -> line.add(number(cells.number(row, name))));
                line(csv, line);
            }
        }
        csv.flush();
    }

    /// `cells.csv`.
    public void writeCells(OutputStream out) throws IOException {
        var csv = writer(out);
        var head = new ArrayList<>(List.of("cell"));
        head.addAll(plan.variedPaths());
        head.addAll(List.of("runs", "held", "violated", "inconclusive"));
        head.addAll(List.of("violated_share", "violated_low95", "violated_high95"));
        head.addAll(List.of("number", "over", "n", "mean", "sd", "low95", "high95"));
        head.addAll(SweepCells.QUANTILES.sequencedKeySet());
        line(csv, head);
        for (var found : cells.all()) {
            var start = start(found);
            start.add("" + found.rows().size());
            for (var answer : Answer.values()) {
                start.add("" + found.count(answer));
            }
            var violated = found.violated();
            start.add(
                    violated.map(_ ->
                                    number(
                                            (double) found.count(Answer.VIOLATED)
                                                    / found.conclusive()))
                            .orElse(""));
            start.add(violated.map(interval -> number(interval.low())).orElse(""));
            start.add(violated.map(interval -> number(interval.high())).orElse(""));
            for (var number : cells.numbers(found).entrySet()) {
                line(csv, row(start, number.getKey(), number.getValue()));
            }
            for (var pooled : found.pooled().entrySet()) {
                var row = pooledRow(start, pooled.getKey(), pooled.getValue());
                if (row.isPresent()) {
                    line(csv, row.get());
                }
            }
        }
        csv.flush();
    }

    private static List<String> row(List<String> start, String name, Number number) {
        var line = new ArrayList<>(start);
        line.addAll(List.of(name, "runs", "" + number.values().length, number(number.mean())));
        line.add(number(number.deviation()));
        line.add(number.interval().map(interval -> number(interval.low())).orElse(""));
        line.add(number.interval().map(interval -> number(interval.high())).orElse(""));
        SweepCells.QUANTILES
                .sequencedValues()
                .forEach(share -> line.add(number(number.quantile(share))));
        return line;
    }

    /// All samples of all runs as one distribution, and all cases that a share is of. What happens
    /// in one run is not independent, so there is no interval.
    private static Optional<List<String>> pooledRow(
            List<String> start, String name, Measurement pooled) {
        if (pooled.isEmpty()) {
            return Optional.empty();
        }
        var line = new ArrayList<>(start);
        line.addAll(List.of(name, "samples"));
        switch (pooled) {
            case Samples samples -> {
                line.add("" + samples.count());
                line.add(number(samples.value(Statistic.Plain.MEAN)));
                line.add(number(samples.deviation()));
                line.addAll(List.of("", ""));
                SweepCells.QUANTILES
                        .sequencedValues()
                        .forEach(share -> line.add("" + samples.percentile(share)));
            }
            case Ratio ratio -> {
                line.add("" + ratio.of());
                line.add(number(ratio.share()));
                line.addAll(List.of("", "", ""));
                SweepCells.QUANTILES.forEach((_, _) -> line.add(""));
            }
            case Frequency rate -> {
                line.add("" + rate.count());
                line.add(number(rate.perDay()));
                line.addAll(List.of("", "", ""));
                SweepCells.QUANTILES.forEach((_, _) -> line.add(""));
            }
            default -> {
                return Optional.empty();
            }
        }
        return Optional.of(line);
    }

    /// `samples.csv`.
    public void writeSamples(OutputStream out) throws IOException {
        var csv = writer(out);
        line(csv, List.of("cell", "seed", "metric", "nanos", "count"));
        for (var cell : plan.cells()) {
            for (var records = SweepCells.records(plan, cell, log).iterator();
                    records.hasNext(); ) {
                var record = records.next();
                for (var measured : record.measurements().entrySet()) {
                    if (measured.getValue() instanceof Samples samples) {
                        for (var sample : samples.counts().entrySet()) {
                            line(
                                    csv,
                                    List.of(
                                            "" + cell.number(),
                                            "" + record.seed(),
                                            measured.getKey(),
                                            "" + sample.getKey(),
                                            "" + sample.getValue()));
                        }
                    }
                }
            }
        }
        csv.flush();
    }

    public static CsvWriter writer(OutputStream out) {
        return CsvWriter.builder().lineDelimiter(LineDelimiter.LF).build(out);
    }

    /// Writes a line whose fields no spreadsheet takes for formulas.
    public static void line(CsvWriter csv, List<String> fields) {
        csv.writeRecord(fields.stream().map(CsvFormulaEscaping::escape).toList());
    }

    /// A number for a field; empty if there is none.
    public static String number(OptionalDouble value) {
        return value.isPresent() ? number(value.getAsDouble()) : "";
    }

    /// Whole numbers without a point, others with all of their digits.
    private static String number(double value) {
        return value == Math.rint(value) && Math.abs(value) < 1L << 53
                ? Long.toString((long) value)
                : Double.toString(value);
    }

    private static List<String> start(Found found) {
        var start = new ArrayList<>(List.of("" + found.cell().number()));
        found.cell().values().sequencedValues().forEach(value -> start.add(unquoted(value)));
        return start;
    }

    /// A value as it is meant, without the quotes that a scenario file needs.
    public static String unquoted(String value) {
        return YamlReader.read("", value, new Problems())
                .filter(read -> read instanceof Scalar scalar && scalar.type() == Yaml.Type.TEXT)
                .map(text -> ((Scalar) text).text())
                .orElse(value);
    }
}
