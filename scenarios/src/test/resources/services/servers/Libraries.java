import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Tuple;

import liquibase.Liquibase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.LiquibaseException;
import liquibase.resource.DirectoryResourceAccessor;

import org.jobrunr.configuration.JobRunr;
import org.jobrunr.storage.sql.common.SqlStorageProviderFactory;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;

import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.XReadGroupParams;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/// Uses libraries and features that need the real PostgreSQL and Redis.
public final class Libraries {
    private static final PGSimpleDataSource DATABASE = new PGSimpleDataSource();
    private static final CountDownLatch JOB_DONE = new CountDownLatch(1);

    private Libraries() {}

    public static void main(String... arguments) throws Exception {
        DATABASE.setUrl("jdbc:postgresql://db/shop?user=ann");
        try (var files = new DirectoryResourceAccessor(Path.of("."))) {
            migrate(files);
        }
        listen();
        consume();
        var vertx = Vertx.vertx();
        var connection = PgConnection.connect(vertx, "postgresql://bob:x@db/shop").await();
        var rows = connection.preparedQuery("SELECT id + $1 FROM t").execute(Tuple.of(2)).await();
        System.out.println("result of vert.x: " + rows.iterator().next().getInteger(0));
        JobRunr.configure()
                .useStorageProvider(SqlStorageProviderFactory.using(DATABASE))
                .useBackgroundJobServer(1)
                .initialize()
                .getJobScheduler()
                .enqueue(Libraries::job);
        JOB_DONE.await();
        System.exit(0);
    }

    public static void job() {
        System.out.println("result of jobrunr: ran");
        JOB_DONE.countDown();
    }

    private static void migrate(DirectoryResourceAccessor files)
            throws SQLException, LiquibaseException {
        try (var connection = DATABASE.getConnection()) {
            new Liquibase("changes.sql", files, new JdbcConnection(connection)).update("");
        }
    }

    private static void listen() throws SQLException {
        try (var listener = DATABASE.getConnection();
                var sender = DATABASE.getConnection();
                var listening = listener.createStatement();
                var sending = sender.createStatement()) {
            listening.execute("LISTEN news");
            sending.execute("NOTIFY news, 'hello'");
            var received = listener.unwrap(PGConnection.class).getNotifications(0);
            System.out.println("result of listen: " + received[0].getParameter());
        }
    }

    private static void consume() {
        try (var redis = new Jedis("cache", 6379)) {
            redis.xgroupCreate("orders", "billing", new StreamEntryID(), true);
            redis.xadd("orders", StreamEntryID.NEW_ENTRY, Map.of("id", "7"));
            var unread = Map.of("orders", StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY);
            var read = redis.xreadGroup("billing", "one", new XReadGroupParams(), unread);
            var entry = read.getFirst().getValue().getFirst();
            System.out.println("result of consumer group: " + entry.getFields());
        }
    }
}
