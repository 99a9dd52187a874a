package io.faultline.model.runtime.patch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Every mutable static field of the simulated JDK modules is per process or reviewed as shared.
class JdkStaticsTest {

    @Test
    @Tag("extended")
    void everyMutableJdkStaticIsPerProcessOrListedAsShared() {
        var jdk = new InstalledJdk();
        var perProcess = new ArrayList<>(FieldList.read(PerProcessStatics.FIELD_LIST_RESOURCE));
        perProcess.removeIf(field -> field.endsWith(".<clinit>"));
        perProcess.addAll(new Replacements(AddedClasses.classes()).annotatedPerProcessFields());
        var decided = new ArrayList<>(perProcess);
        decided.addAll(FieldList.read("shared-statics.txt"));
        var found =
                new TreeMap<>(
                        MutableStatics.findReasonsByField(
                                List.copyOf(jdk.simulatedClasses().values()),
                                Set.copyOf(FieldList.readContentLines("immutable-types.txt")),
                                Set.copyOf(perProcess)));
        decided.forEach(found::remove);

        assertThat(found)
                .as(
                        "fields of %s that need a review; see docs/concepts/determinism.md",
                        InstalledJdk.name())
                .isEmpty();
        assertThat(decided).doesNotHaveDuplicates();
        assertThat(perProcess).as("per-process fields").allMatch(jdk::hasField, "is in this JDK");
    }

    record Point(int x, int y) {}

    record Box(List<String> content) {}

    @SuppressWarnings("PMD") // The analysis must find what the rules forbid.
    static final class Sample {
        static final int NUMBER = Integer.parseInt("1");
        static final Point POINT = new Point(1, 2);
        static final List<String> NAMES = List.of("a");
        static final int[] TABLE = {1, 2};
        static final Supplier<String> STATELESS = () -> "a";

        static int counter;
        static final Map<String, String> CACHE = new HashMap<>();
        static final Box BOX = new Box(new ArrayList<>());
        static final long[] TOTALS = new long[1];
        static final Object LOCK = new Object();
        static final boolean ENABLED = isEnabled();
        static final int LIMIT = ENABLED ? 1 : 2;
        static final int COPIED = Other.value;

        static boolean isEnabled() {
            return Boolean.getBoolean("enabled");
        }

        static void add(int index) {
            TOTALS[0] += TABLE[index];
        }
    }

    static final class Other {
        static int value;
    }

    @Test
    void theAnalysisReportsEveryKindOfMutableStaticButNoConstants() throws IOException {
        var classes = List.of(parse(Sample.class), parse(Point.class), parse(Box.class));
        var found =
                MutableStatics.findReasonsByField(
                        classes,
                        Set.of("java.lang.Record"),
                        Set.of(Other.class.getName() + ".value"));
        assertThat(found.keySet())
                .map(name -> name.substring(name.lastIndexOf('.') + 1))
                .containsExactlyInAnyOrder(
                        "counter", "CACHE", "BOX", "TOTALS", "LOCK", "ENABLED", "LIMIT", "COPIED");
    }

    static ClassModel parse(Class<?> type) throws IOException {
        try (var in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return ClassFile.of().parse(in.readAllBytes());
        }
    }
}
