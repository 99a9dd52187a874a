package io.faultline.model.network;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

class MessageKindTest {

    /// A message that says its kind itself has one for each of its states.
    @Test
    void everyMessageHasOneKind() throws Exception {
        assertThat(messageClasses().stream().filter(it -> !declaresOwnKind(it)))
                .hasSizeGreaterThan(80)
                .allSatisfy(it -> assertThat(MessageKind.of(it)).isNotNull());
    }

    private static boolean declaresOwnKind(Class<?> message) {
        try {
            return !message.getMethod("kind").getDeclaringClass().equals(Message.class);
        } catch (NoSuchMethodException e) {
            throw new AssertionError(e);
        }
    }

    /// Messages of all parts, which have them in files that are called after them.
    private static List<Class<? extends Message>> messageClasses() throws Exception {
        URI place = Message.class.getProtectionDomain().getCodeSource().getLocation().toURI();
        var classes = Path.of(place);
        var messages = new ArrayList<Class<? extends Message>>();
        try (var files = Files.walk(classes.resolve("io/faultline/model"))) {
            for (var file : files.filter(it -> it.toString().contains("Message$")).toList()) {
                var name = classes.relativize(file).toString().replaceAll("[/\\\\]", ".");
                var type = Class.forName(name.replaceFirst("\\.class$", ""));
                if (type.isRecord() && Message.class.isAssignableFrom(type)) {
                    messages.add(type.asSubclass(Message.class));
                }
            }
        }
        return messages;
    }
}
