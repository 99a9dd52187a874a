import io.lettuce.core.RedisClient;

/// Lets Lettuce negotiate the protocol, and prints the reply to one command.
class LettuceGreeting {

    public static void main(String[] arguments) {
        try (var connection = RedisClient.create("redis://cache:6379").connect()) {
            System.out.println(connection.sync().echo("connected"));
        }
        System.exit(0);
    }
}
