import io.faultline.client.Calls;

import org.quartz.DisallowConcurrentExecution;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobExecutionContext;
import org.quartz.SimpleScheduleBuilder;
import org.quartz.TriggerBuilder;
import org.quartz.impl.StdSchedulerFactory;
import org.quartz.utils.DBConnectionManager;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Schedules a job for every two seconds in a JDBC job store, and reports each run.
public class Timer {

    private static final String SCHEMA = "/org/quartz/impl/jdbcjobstore/tables_postgres.sql";
    private static final Semaphore RUNS = new Semaphore(0);

    /// The job.
    @DisallowConcurrentExecution
    public static class Tick implements Job {

        @Override
        public void execute(JobExecutionContext context) {
            RUNS.release();
        }
    }

    public static void main(String... args) throws Exception {
        try {
            run();
        } catch (Exception e) {
            System.err.println("cannot start: " + e);
            System.exit(1);
        }
    }

    private static void run() throws Exception {
        var scheduler = StdSchedulerFactory.getDefaultScheduler();
        createMissingTables();
        var trigger =
                TriggerBuilder.newTrigger()
                        .withIdentity("tick")
                        .withSchedule(SimpleScheduleBuilder.repeatSecondlyForever(2))
                        .build();
        if (!scheduler.checkExists(trigger.getKey())) {
            scheduler.scheduleJob(JobBuilder.newJob(Tick.class).build(), trigger);
        }
        scheduler.start();
        while (true) {
            Calls.make(
                    "take runs",
                    () -> {
                        if (RUNS.tryAcquire(5, TimeUnit.SECONDS)) {
                            return "tick";
                        }
                        var state = scheduler.getTriggerState(trigger.getKey());
                        throw new TimeoutException("the trigger is " + state);
                    });
        }
    }

    private static void createMissingTables() throws IOException, SQLException {
        try (var schema = Job.class.getResourceAsStream(SCHEMA);
                var connection = DBConnectionManager.getInstance().getConnection("db");
                var statement = connection.createStatement()) {
            var script = new String(schema.readAllBytes(), StandardCharsets.UTF_8);
            for (var sql : script.split(";")) {
                if (sql.strip().startsWith("CREATE TABLE")) {
                    statement.execute(sql.replace("CREATE TABLE", "CREATE TABLE IF NOT EXISTS"));
                }
            }
        }
    }
}
