import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;

/// JGroups: members that find each other, and greet all.
class Group {

    public static void main(String[] arguments) throws Exception {
        try (var channel = new JChannel(arguments[0])) {
            channel.setReceiver(
                    new Receiver() {
                        @Override
                        public void viewAccepted(View view) {
                            System.out.println(view.size() + " members");
                        }

                        @Override
                        public void receive(Message message) {
                            System.out.println("heard " + message.<String>getObject());
                        }
                    });
            channel.connect("group");
            Thread.sleep(10_000);
            channel.send(null, "hello");
            Thread.sleep(10_000);
        }
    }
}
