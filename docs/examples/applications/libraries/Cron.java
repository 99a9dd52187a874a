import org.quartz.CronScheduleBuilder;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobExecutionContext;
import org.quartz.TriggerBuilder;
import org.quartz.impl.StdSchedulerFactory;

import java.time.LocalTime;

/// Quartz: a job every ten seconds.
public class Cron {

    public static class Tick implements Job {

        @Override
        public void execute(JobExecutionContext context) {
            System.out.println("tick at " + LocalTime.now().withNano(0));
        }
    }

    public static void main(String[] arguments) throws Exception {
        var scheduler = new StdSchedulerFactory().getScheduler();
        scheduler.scheduleJob(
                JobBuilder.newJob(Tick.class).build(),
                TriggerBuilder.newTrigger()
                        .withSchedule(CronScheduleBuilder.cronSchedule("0/10 * * * * ?"))
                        .build());
        scheduler.start();
        Thread.sleep(35_000);
        scheduler.shutdown(true);
    }
}
