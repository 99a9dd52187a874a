import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.github.kagkarlsson.scheduler.task.schedule.Schedules;

import org.postgresql.ds.PGSimpleDataSource;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;

/// Runs a long export with db-scheduler, and stops the scheduler on SIGTERM. An export stores its
/// id when it begins, and so notices at its end if another one has begun.
class Exporter {

    private static final PGSimpleDataSource DATABASE = new PGSimpleDataSource();
    private static final AtomicBoolean IS_STOPPING = new AtomicBoolean();

    public static void main(String... args) throws InterruptedException {
        Thread.sleep(Duration.ofSeconds(1));
        DATABASE.setUrl("jdbc:postgresql://db/postgres?user=postgres&socketTimeout=5");
        var task =
                Tasks.recurring("export", Schedules.fixedDelay(Duration.ofSeconds(1)))
                        .execute((_, _) -> export());
        var scheduler =
                Scheduler.create(DATABASE)
                        .startTasks(task)
                        .pollingInterval(Duration.ofSeconds(1))
                        .heartbeatInterval(Duration.ofSeconds(1))
                        .build();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(scheduler)));
        scheduler.start();
    }

    private static void stop(Scheduler scheduler) {
        IS_STOPPING.set(true);
        scheduler.stop();
    }

    private static void export() {
        long id = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
        try {
            count("UPDATE last_export SET id = ?", id);
            System.out.println("export " + id + " begins");
            Thread.sleep(Duration.ofSeconds(12));
            boolean isAlone = count("UPDATE last_export SET id = id WHERE id = ?", id) == 1;
            System.out.println(
                    "export "
                            + id
                            + (isAlone ? " ends alone" : " overlaps another")
                            + (IS_STOPPING.get() ? " during shutdown" : ""));
        } catch (SQLException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static int count(String update, long id) throws SQLException {
        try (var connection = DATABASE.getConnection();
                var statement = connection.prepareStatement(update)) {
            statement.setLong(1, id);
            return statement.executeUpdate();
        }
    }
}
