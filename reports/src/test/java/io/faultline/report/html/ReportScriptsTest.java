package io.faultline.report.html;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.javascript.jscomp.AbstractCommandLineRunner;
import com.google.javascript.jscomp.CheckLevel;
import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.CompilerOptions;
import com.google.javascript.jscomp.DiagnosticGroups;
import com.google.javascript.jscomp.JSError;
import com.google.javascript.jscomp.SourceFile;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The Closure Compiler finds no undefined name, dead code or suspicious construct in the scripts
/// of the reports. It does not check types.
class ReportScriptsTest {

    private static List<String> compilerFindings(Map<String, String> scripts) throws IOException {
        var options = new CompilerOptions();
        options.setChecksOnly(true);
        options.setLanguage(CompilerOptions.LanguageMode.ECMASCRIPT_NEXT);
        Stream.of(
                        DiagnosticGroups.UNDEFINED_VARIABLES,
                        DiagnosticGroups.CHECK_VARIABLES,
                        DiagnosticGroups.CHECK_USELESS_CODE,
                        DiagnosticGroups.SUSPICIOUS_CODE,
                        DiagnosticGroups.CONST)
                .forEach(it -> options.setWarningLevel(it, CheckLevel.WARNING));
        options.setWarningLevel(DiagnosticGroups.CHECK_TYPES, CheckLevel.OFF);
        var externs =
                new ArrayList<>(
                        AbstractCommandLineRunner.getBuiltinExterns(
                                CompilerOptions.Environment.BROWSER));
        // The compiler knows all but the first only as members of `window`.
        externs.add(
                SourceFile.fromCode(
                        "globals",
                        "var uPlot, addEventListener, getSelection, matchMedia, scrollX,"
                                + " scrollY;"));
        var compiler =
                new Compiler(
                        new PrintStream(
                                OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        // A page has only some of the scripts, so each gets its own scope.
        compiler.compile(
                externs,
                scripts.entrySet().stream()
                        .map(it ->
                                SourceFile.fromCode(
                                        it.getKey(), "(() => {" + it.getValue() + "\n})();"))
                        .toList(),
                options);
        return Stream.concat(compiler.getErrors().stream(), compiler.getWarnings().stream())
                .map(JSError::toString)
                .toList();
    }

    @Test
    void theCompilerAcceptsTheReportScriptsButFlagsAMisspelledName() throws IOException {
        var scripts = new TreeMap<String, String>();
        Stream.of("commands.js", "program.js", "sequence.js", "watch.js")
                .forEach(it -> scripts.put(it, Html.readResource(it)));
        scripts.put(
                "one timeline",
                SynchronizedTimelines.withTimeline(new Page("")).scripts().getLast());
        scripts.put(
                "several timelines",
                SynchronizedTimelines.assembleScript(SynchronizedTimelines.MULTI_RUN_SCRIPT, "1"));
        scripts.put("mutant", "documnt.title = 'a';");

        assertThat(compilerFindings(scripts)).singleElement().asString().contains("documnt");
    }
}
