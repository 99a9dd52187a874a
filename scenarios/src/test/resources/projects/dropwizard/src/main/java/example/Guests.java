package example;

import io.dropwizard.core.Application;
import io.dropwizard.core.Configuration;
import io.dropwizard.core.setup.Bootstrap;
import io.dropwizard.core.setup.Environment;
import io.dropwizard.db.DataSourceFactory;
import io.dropwizard.migrations.MigrationsBundle;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

/** A service whose table exists only after the command {@code db migrate}. */
public class Guests extends Application<Guests.Settings> {
    public static class Settings extends Configuration {
        public DataSourceFactory database;
    }

    public record Guest(String name) {}

    @Path("guests")
    @Produces("application/json")
    public record Resource(DataSource database) {
        @POST
        public void add(Guest guest) throws SQLException {
            try (var connection = database.getConnection();
                    var insert = connection.prepareStatement("INSERT INTO guests VALUES (?)")) {
                insert.setString(1, guest.name());
                insert.execute();
            }
        }

        @GET
        public List<Guest> all() throws SQLException {
            var guests = new ArrayList<Guest>();
            try (var connection = database.getConnection();
                    var query = connection.prepareStatement("SELECT name FROM guests");
                    var rows = query.executeQuery()) {
                while (rows.next()) {
                    guests.add(new Guest(rows.getString(1)));
                }
            }
            return guests;
        }
    }

    public static void main(String[] arguments) throws Exception {
        new Guests().run(arguments);
    }

    @Override
    public void initialize(Bootstrap<Settings> bootstrap) {
        bootstrap.addBundle(
                new MigrationsBundle<Settings>() {
                    @Override
                    public DataSourceFactory getDataSourceFactory(Settings settings) {
                        return settings.database;
                    }
                });
    }

    @Override
    public void run(Settings settings, Environment environment) {
        var database = settings.database.build(environment.metrics(), "database");
        environment.lifecycle().manage(database);
        environment.jersey().register(new Resource(database));
    }
}
