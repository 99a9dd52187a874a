package java.io;

import io.faultline.jdk.InPlaceOf;

import java.nio.file.Files;
import java.nio.file.attribute.FileTime;

/// Makes `File.setLastModified` in a simulated program account for the scenario's start date, by
/// delegating to `java.nio`, where [sun.nio.fs.FileDates] shifts timestamps.
public final class FileTimestamps {

    private FileTimestamps() {}

    @InPlaceOf(value = FileSystem.class, forPrograms = true)
    public static boolean setLastModifiedTime(FileSystem system, File file, long millis) {
        if (ProgramProcess.startDateOffsetSeconds() == 0) {
            return system.setLastModifiedTime(file, millis);
        }
        try {
            Files.setLastModifiedTime(file.toPath(), FileTime.fromMillis(millis));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
